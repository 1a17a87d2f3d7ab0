import { PveError, type PveErrorKind } from '@steward/pve-client'
import { pveAct, PveUnreachable, TicketExpired } from '@steward/runbooks'
import { expect, test, vi } from 'vitest'
import { sendCall } from './send.ts'

const secrets = { hide: (text: string) => text.replace('hunter2', '***') }
const send = (callRaw: () => Promise<unknown>) =>
  sendCall({ callRaw } as never, pveAct('PUT /pools', {}), secrets as never)
const failing = (kind: PveErrorKind) =>
  vi.fn(() => Promise.reject(new PveError({ kind, reason: 'bad hunter2', call: 'raw', path: '/pools' })))

test.each([
  ['timeout', 'doubt'],
  ['reset', 'doubt'],
  ['node-unreachable', 'doubt'],
  ['aborted', 'doubt'],
  ['bad-reply', 'doubt'],
  ['too-large', 'doubt'],
  ['failed', 'refused'],
  ['forbidden', 'refused'],
] as const)('a write that ends in %s is sent once and reported as %s, without its secrets', async (error, kind) => {
  const call = failing(error)
  expect(await send(call)).toMatchObject({ kind, words: 'bad ***' })
  expect(call).toHaveBeenCalledOnce()
})

test.each([
  ['unreachable', PveUnreachable],
  ['resting', PveUnreachable],
  ['certificate-changed', PveUnreachable],
  ['unauthorized', TicketExpired],
] as const)('a write that ends in %s makes the run wait', async (error, thrown) => {
  await expect(send(failing(error))).rejects.toBeInstanceOf(thrown)
})

test.each([
  ['UPID:alder:1', 'task'],
  ['OK', 'done'],
  [null, 'done'],
])('the reply %s means %s', async (data, kind) => {
  expect(await send(async () => ({ data }))).toMatchObject({ kind })
})
