import { expect, test } from 'vitest'
import type { TaskRow } from '@steward/contracts'
import type { GuestAgentStatus } from '../../engine/rule-input.ts'
import { stopped, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, now, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { guestAgentSilent as rule } from './guest-agent-silent.ts'

const silent: GuestAgentStatus = { answers: false, message: 'QEMU guest agent is not running', since: now - 60 }
const facts = (agent: GuestAgentStatus, more = {}, values: Record<string, string> = { agent: '1' }) => ({
  ...vmInputs(values, more),
  agents: keyedTestReadings({ 100: agent }),
  tasks: testReading<TaskRow[]>([]),
})

test('accepts an agent that answers', () => {
  expect(subjectsOf(rule, facts({ answers: true, message: null, since: now }))).toEqual([])
})

test('reports an agent that does not answer', () => {
  expect(subjectsOf(rule, facts(silent))).toEqual(['guest/100'])
  expect(subjectsOf(rule, facts({ ...silent, message: null }))).toHaveLength(1)
})

test('measures the waiting time from the start to the ping', () => {
  expect(subjectsOf(rule, facts(silent, { startedAt: now - 5 - 180 }))).toEqual([])
  expect(subjectsOf(rule, facts(silent, { startedAt: now - 5 - 181 }))).toHaveLength(1)
  expect(subjectsOf(rule, facts(silent, { startedAt: now }))).toEqual([])
})

test('ignores templates, guests that are off or paused, and agents that were disabled since', () => {
  expect(subjectsOf(rule, facts(silent, stopped))).toEqual([])
  expect(subjectsOf(rule, facts(silent, { state: 'paused' }))).toEqual([])
  expect(subjectsOf(rule, facts(silent, template))).toEqual([])
  expect(subjectsOf(rule, facts(silent, {}, { agent: '0' }))).toEqual([])
})

test('ignores a VM that is being installed', () => {
  const made = (ago: number) => ({ agent: '1', meta: `creation-qemu=10.0.2,ctime=${now - ago}` })
  const disc = { ide2: 'local:iso/debian.iso,media=cdrom,size=700M' }
  expect(subjectsOf(rule, facts(silent, {}, { ...made(3600), ...disc }))).toEqual([])
  expect(subjectsOf(rule, facts(silent, {}, { ...made(90_000), ...disc }))).toHaveLength(1)
  expect(subjectsOf(rule, facts(silent, {}, made(3600)))).toHaveLength(1)
})

test('ignores an agent that fell silent after a shutdown was requested', () => {
  const shutdown = { type: 'qmshutdown', subject: '100', state: 'running', endedAt: null, exit: null } as const
  const checkedAgo = (ago: number) => ({
    ...facts(silent),
    tasks: testReading([task({ ...shutdown, startedAt: now - ago })]),
  })
  expect(subjectsOf(rule, checkedAgo(90))).toEqual([])
  expect(subjectsOf(rule, checkedAgo(30))).toHaveLength(1)
})

test('reports nothing for a missing start or ping, and a ping while the guest was shutting down', () => {
  expect(subjectsOf(rule, facts(silent, { startedAt: null }))).toEqual([])
  expect(subjectsOf(rule, { ...facts(silent), agents: keyedTestReadings({ 999: silent }) })).toEqual([])
  expect(subjectsOf(rule, facts({ ...silent, message: 'VM 100 is not running' }))).toEqual([])
})

test('leaves a frozen VM to its own rule', () => {
  expect(subjectsOf(rule, facts(silent, { frozen: true }))).toEqual([])
})
