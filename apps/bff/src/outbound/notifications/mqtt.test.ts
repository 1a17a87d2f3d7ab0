import { createServer, type Socket } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { listenOnFreePort } from '../../testing/listen.ts'
import { createWebClient } from '../../runtime/web-client.ts'
import { publishToMqtt } from './mqtt.ts'

const connectionAccepted = Buffer.from([0x20, 2, 0, 0])
const publishes = (packet: Buffer) => (packet[0] ?? 0) >> 4 === 3
const sockets: Socket[] = []
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy()
})

/** A broker that accepts every client, and reacts to a message in this way (MQTT 3.1.1). */
async function brokerThat(answers: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => {
    sockets.push(socket)
    socket.on('error', () => undefined)
    socket.on('data', (packet: Buffer) => (publishes(packet) ? answers(socket) : socket.write(connectionAccepted)))
  })
  server.unref()
  return String(await listenOnFreePort(server))
}
const send = (port: string) =>
  publishToMqtt(
    createWebClient({ hosts: ['127.0.0.1'] }),
    { host: '127.0.0.1', port, security: 'none' },
    [{ topic: 'steward/home/state', payload: '{}' }],
    500,
  )

test('a broker that closes the connection on a message, as it is allowed to, is a failure at once', async () => {
  const port = await brokerThat((socket) => socket.destroy())
  await expect(send(port)).rejects.toThrow('closed the connection')
})

test('Steward stops waiting for a broker that never confirms a message', async () => {
  const port = await brokerThat(() => undefined)
  await expect(send(port)).rejects.toThrow('does not confirm')
})
