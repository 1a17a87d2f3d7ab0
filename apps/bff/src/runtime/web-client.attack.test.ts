import { createServer, type Server } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listenOnFreePort } from '../testing/listen.ts'
import { createWebClient } from './web-client.ts'

let server: Server
let url: string
beforeAll(async () => {
  server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.once('data', () =>
      socket.write('HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: other\r\n\r\n'),
    )
  })
  url = `http://127.0.0.1:${await listenOnFreePort(server)}/`
})
afterAll(() => void server.close())

test('a server that changes the protocol instead of answering does not block the request', async () => {
  const web = createWebClient({ hosts: ['127.0.0.1'] })
  await expect(web.status(url)).rejects.toMatchObject({ trouble: 'unreachable' })
  await expect(web.send({ url, headers: {}, body: '' })).rejects.toMatchObject({ trouble: 'unreachable' })
})
