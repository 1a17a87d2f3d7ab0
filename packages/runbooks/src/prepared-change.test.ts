import { expect, test } from 'vitest'
import { guest } from './guest/testing/guest.ts'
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

const unlockedStart = { first: 'unlock', runbook: 'guest-power', input: { vmid: 101, action: 'start' } }

testChecks('prepared-change', { input: unlockedStart, guest: { lock: 'backup' } }, [
  ['a rollback was interrupted', { guest: { lock: 'rollback' } }, 'prepared.half-rolled-back'],
  ['such a guest is removed', { guest: { lock: 'rollback' }, input: { ...removal, first: 'unlock' } }, null],
])

const disarmedReboot = { first: 'disarm-ha', runbook: 'node-power', input: { node: 'alder', command: 'reboot' } }
const haGuest = { ...guest, status: 'running', ha: { managed: true, state: 'started' } }

testChecks('prepared-change', { input: disarmedReboot, 'node.guests': [] }, [
  ['an HA guest runs on the node', { 'node.guests': [haGuest] }, 'prepared.ha-guests'],
  [
    'HA has not yet noticed a shutdown',
    { 'safety.ha': { resources: [], watched: [], serving: ['alder'] } },
    'prepared.ha-guests',
  ],
  ['its HA guest is off', { 'node.guests': [{ ...haGuest, status: 'stopped' }] }, null],
])
