import { isIP } from 'node:net'
import type { MqttClient } from 'mqtt'
import type { Web } from '../internet/outside.ts'
import type { Typed } from './requests.ts'
import type { Publication } from './sensors.ts'

/** For the whole exchange: a broker may fall silent at any point. */
const timeoutMs = 10_000

/** A certificate is compared with a host name; an IP address has none. */
export const serverName = (host: string) => (isIP(host) === 0 ? { servername: host } : {})

/** Sends everything to the broker and disconnects. The broker keeps the messages for clients that connect later. */
export async function publish(
  web: Web,
  typed: Typed,
  publications: readonly Publication[],
  limitMs = timeoutMs,
): Promise<string> {
  const { host = '', port = '', security, user = '', password = '' } = typed
  // The library is large, and few installations need it.
  const { connectAsync } = await import('mqtt')
  // Checked before the connection, like every address that people may type.
  const address = await web.addressOf(host)
  const client = await connectAsync(
    `${security === 'tls' ? 'mqtts' : 'mqtt'}://${address.includes(':') ? `[${address}]` : address}:${port}`,
    {
      ...serverName(host),
      connectTimeout: limitMs,
      reconnectPeriod: 0,
      ...(user !== '' && { username: user, password }),
    },
    false,
  )
  const ended = endOf(client, limitMs)
  try {
    for (const { topic, payload } of publications)
      await Promise.race([client.publishAsync(topic, payload, { qos: 1, retain: true }), ended.promise])
    return `${publications.length} messages accepted`
  } finally {
    ended.forget()
    client.end(true)
  }
}

/** The client itself would wait for ever for the confirmation, even after the broker has closed the connection. */
function endOf(client: MqttClient, limitMs: number) {
  const { promise, reject } = Promise.withResolvers<never>()
  const fail = (words: string) => () => reject(new Error(words))
  const timer = setTimeout(fail('The broker does not confirm the messages'), limitMs)
  client.once('close', fail('The broker has closed the connection instead of confirming a message'))
  client.on('error', reject)
  // The promise may be rejected before it is awaited.
  promise.catch(() => undefined)
  return { promise, forget: () => clearTimeout(timer) }
}
