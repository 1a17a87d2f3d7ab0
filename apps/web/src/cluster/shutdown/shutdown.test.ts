import type { TaskRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { loadStartupStrings } from '../../messages/index.ts'
import { pendingShutdownTaskOf, stateDuringShutdown } from './shutdown.ts'

const t = await loadStartupStrings('en')
const guest = guestRow(101, { state: 'running', startedAt: 1000 })
const shutdown = { type: 'qmshutdown', startedAt: 5000 } as TaskRow

test.each([
  [undefined, false, 'running', 1000],
  [shutdown, false, 'shutting down', 5000],
  [shutdown, true, 'shutdown hangs', 5000],
  [undefined, true, 'did not shut down', null],
])('only a guest that simply runs has the age of its start (%#)', (task, isStuck, word, since) => {
  expect(stateDuringShutdown(guest, { task, isStuck }, t)).toMatchObject({ word, since })
})

test('a web page that is down has its own age', () => {
  const down: typeof guest = { ...guest, pageCheck: { state: 'down', status: 502, since: 4000 } }
  expect(stateDuringShutdown(down, { task: undefined, isStuck: false }, t)).toMatchObject({
    word: 'web page down',
    since: 4000,
  })
})

test.each([false, true])('a shutdown is only pending while its node can confirm it (%s)', (unconfirmed) => {
  const listed = { subject: '101', type: 'vzshutdown', state: 'running', unconfirmed }
  expect(pendingShutdownTaskOf([listed as never], '101')).toBe(unconfirmed ? undefined : listed)
})
