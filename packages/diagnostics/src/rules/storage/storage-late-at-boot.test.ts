import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
import { findingsOf, guest, node, now, storage, task, testReading } from '../../testing/inputs.ts'
import { storageLateAtBoot as rule } from './storage-late-at-boot.ts'

const all = task({ type: 'startall', startedAt: now - 500, endedAt: now - 480 })
const failed = task({ subject: '101', state: 'failed', exit: "storage 'nas' is not online", startedAt: now - 490 })
const inputs = {
  nodes: testReading([node('alder', { startedAt: now - 530 })]),
  tasks: testReading([all, failed]),
  guests: testReading([guest(101, { state: 'stopped' })]),
  storages: testReading([storage('alder', 'nas')]),
}

test('offers the delay, with the guests that are still off', () => {
  expect(findingsOf(rule, inputs).flatMap((found) => repairsOf(rule, found))).toMatchObject([
    { runbook: 'node-start-delay', input: { node: 'alder', vmids: [101] } },
  ])
})

test.each([
  ['the storage is still away', { storages: testReading([storage('alder', 'nas', { state: 'unknown' })]) }],
  ['the guest runs', { guests: testReading([guest(101)]) }],
  ['a user started all guests', { nodes: testReading([node('alder', { startedAt: now - 9000 })]) }],
  ['the guest was started since', { tasks: testReading([all, failed, task({ subject: '101', startedAt: now - 60 })]) }],
  ['the start failed for another reason', { tasks: testReading([all, { ...failed, exit: 'timeout' }]) }],
])('is silent if %s', (_, change) => {
  expect(findingsOf(rule, { ...inputs, ...change })).toEqual([])
})
