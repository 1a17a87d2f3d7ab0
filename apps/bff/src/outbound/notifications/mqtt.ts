import { isIP } from 'node:net'
import type { MqttClient } from 'mqtt'
import type { WebClient } from '../../runtime/web-client.ts'
import type { TargetFieldValues } from './requests.ts'
import type { MqttMessage } from './sensors.ts'

/** The timeout for the whole exchange: a broker may stop responding at any point. */
const timeoutMs = 10_000

/** The TLS `servername` option for a host. An IP address cannot be used as one. */
export const tlsServerNameOption = (host: string) => (isIP(host) === 0 ? { servername: host } : {})

/** Publishes retained messages to an MQTT broker and disconnects. */
export async function publishToMqtt(
  web: WebClient,
  typed: TargetFieldValues,
  publications: readonly MqttMessage[],
  limitMs = timeoutMs,
): Promise<string> {
  const { host = '', port = '', security, user = '', password = '' } = typed
  // Imported lazily: the library is large, and few installations need it.
  const { connectAsync } = await import('mqtt')
  // The host is checked before connecting, like every user-supplied address.
  const address = await web.addressOf(host)
  const client = await connectAsync(
    `${security === 'tls' ? 'mqtts' : 'mqtt'}://${address.includes(':') ? `[${address}]` : address}:${port}`,
    {
      ...tlsServerNameOption(host),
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

/**
 * Rejects on timeout or disconnect. The client would wait forever for an acknowledgement, even after the broker has
 * closed the connection.
 */
function endOf(client: MqttClient, limitMs: number) {
  const { promise, reject } = Promise.withResolvers<never>()
  const fail = (reason: string) => () => reject(new Error(reason))
  const timer = setTimeout(fail('The broker does not confirm the messages'), limitMs)
  client.once('close', fail('The broker has closed the connection instead of confirming a message'))
  client.on('error', reject)
  // The promise may be rejected before it is awaited.
  promise.catch(() => undefined)
  return { promise, forget: () => clearTimeout(timer) }
}
