import { expect, test } from 'vitest'
import { findingsOf, guest, now, testReading } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { guestOutOfMemory } from './guest-out-of-memory.ts'

const inputs = (more: object) => ({
  ...journalInputs([journalEvent("101.scope: Failed with result 'oom-kill'.", { program: 'systemd' })]),
  guests: testReading([guest(101, { node: 'alder', ...more })]),
})

test('a killed VM is reported, and explains why it is off', () => {
  expect(findingsOf(guestOutOfMemory, inputs({ state: 'stopped', downSince: now - 50 }))).toMatchObject([
    { subject: { id: '101/memory' }, includes: ['guest-down-unexpectedly:guest/101'] },
  ])
  expect(findingsOf(guestOutOfMemory, inputs({}))).toMatchObject([{ includes: [] }])
})

test('a node cannot report a guest of another node', () => {
  expect(findingsOf(guestOutOfMemory, inputs({ node: 'birch' }))).toEqual([])
})

test('more memory ends the problem of a container, until the next kill', () => {
  const kill = journalEvent('oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/lxc/101,task=java,pid=7')
  const raisedAt = (at: number) =>
    findingsOf(guestOutOfMemory, {
      ...inputs({ kind: 'lxc' }),
      ...journalInputs([kill]),
      observed: testReading({ stateSince: new Map([['101:memory-raised', at]]) } as never),
    })
  expect(raisedAt(kill.at + 1)).toEqual([])
  expect(raisedAt(kill.at - 1)).toHaveLength(1)
})
