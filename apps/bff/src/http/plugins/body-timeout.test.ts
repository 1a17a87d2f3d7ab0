import { setTimeout } from 'node:timers/promises'
import Fastify from 'fastify'
import { expect, onTestFinished, test } from 'vitest'
import { installBodyTimeout } from './body-timeout.ts'

test('a connection is not closed for being silent while its request is handled', async () => {
  const app = Fastify({ connectionTimeout: 300, forceCloseConnections: true })
  installBodyTimeout(app)
  app.post('/slow', () => setTimeout(400, 'done'))
  onTestFinished(() => app.close())
  const address = await app.listen({ host: '127.0.0.1', port: 0 })
  expect(await (await fetch(`${address}/slow`, { method: 'POST' })).text()).toBe('done')
})
