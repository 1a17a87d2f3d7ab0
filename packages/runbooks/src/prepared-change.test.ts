import { expect, test } from 'vitest'
import { findRunbook, runbooks } from './registry.ts'
import { testChecks } from './testing/tables.ts'
import { preparedIds } from './ways-out/preparations.ts'

const removal = { first: 'shutdown', runbook: 'guest-delete', input: { vmid: 101 } }

testChecks('prepared-change', { input: removal, guest: { status: 'running' } }, [
  ['the guest is off already', { guest: { status: 'stopped' } }, 'prepared.needless'],
])

test.each([{ first: 'disarm-ha' }, { input: { vmid: 'web' } }, { input: null }, { runbook: 'many' }])(
  'a prepared change with %j is refused',
  (change) => {
    expect(findRunbook('prepared-change')?.input.safeParse({ ...removal, ...change }).success).toBe(false)
  },
)

test('no batch can be prepared, because batches do not nest', () => {
  expect(runbooks.filter((book) => 'batch' in book && preparedIds.some((id) => id === book.id))).toEqual([])
})
