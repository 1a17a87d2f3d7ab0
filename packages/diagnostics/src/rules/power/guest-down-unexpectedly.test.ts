import { expect, test } from 'vitest'
import type { GuestRow, TaskRow } from '@steward/contracts'
import {
  keyedTestReadings,
  config,
  findingsOf,
  guest,
  node,
  now,
  testReading,
  subjectsOf,
  task,
} from '../../testing/inputs.ts'
import { guestDownUnexpectedly } from './guest-down-unexpectedly.ts'

type More = {
  offFor?: number
  /** Whether the guest was seen running just before. */
  ran?: boolean
  tasks?: Partial<TaskRow>[]
  bootedFor?: number
  lockedFor?: number
  onboot?: string
}
const ago = (seconds: number) => now - seconds
const facts = (more: Partial<GuestRow> = {}, rest: More = {}) => {
  const { offFor = 100, ran = true, tasks = [], bootedFor = 86_400, lockedFor = 0, onboot = '1' } = rest
  return {
    guests: testReading([guest(101, { state: 'stopped', ...more })]),
    guestConfigs: keyedTestReadings({ 101: config({ onboot }) }),
    nodes: testReading([node('alder', { startedAt: ago(bootedFor) })]),
    tasks: testReading(tasks.map((candidate) => task({ subject: '101', ...candidate }))),
    observed: testReading({
      lockSince: new Map([[`101:${more.lock}`, ago(lockedFor)]]),
      stateSince: new Map([['101:stopped', ago(offFor)]]),
      wentOff: new Set(ran ? ['101'] : []),
      storageUsed: new Map(),
    }),
  }
}
const found = (...given: Parameters<typeof facts>) => subjectsOf(guestDownUnexpectedly, facts(...given))
const isSure = (rest: More) => findingsOf(guestDownUnexpectedly, facts({}, rest)).map(({ unsure = false }) => !unsure)
const living = { state: 'running', endedAt: null, exit: null, startedAt: ago(200) } as const

test('accepts a guest that is running, or off on purpose', () => {
  expect(found({ state: 'running' })).toEqual([])
  for (const offOnPurpose of ['stopped-by-person', 'marked', 'template', 'not-started-at-boot'] as const)
    expect(found({ offOnPurpose })).toEqual([])
})

test('reports a guest that was running and is off for no known reason after two minutes', () => {
  expect(found()).toEqual(['guest/101'])
  expect(isSure({ offFor: 1 })).toEqual([true])
  expect(guestDownUnexpectedly.confirmSec).toBe(120)
})

test('waits ten minutes if it may still be started: it was not seen running, its node has booted, or it was restored', () => {
  const restored = { type: 'qmrestore', startedAt: ago(90), endedAt: ago(80) }
  for (const more of [{ ran: false }, { bootedFor: 300 }, { tasks: [restored] }]) {
    expect(isSure(more)).toEqual([false])
    const older = { offFor: 800, ...(more.bootedFor && { bootedFor: 700 }) }
    const tasks = more.tasks && [{ ...restored, startedAt: ago(700), endedAt: ago(690) }]
    expect(isSure({ ...more, ...older, ...(tasks && { tasks }) })).toEqual([true])
  }
  // Opening a console or making a backup does not mean that a user is working on the guest.
  const idle = ['vncproxy', 'vzdump'].map((type) => ({ type, startedAt: ago(90) }))
  expect(isSure({ tasks: idle })).toEqual([true])
})

test('ignores a guest while a task may have stopped it, or is about to start it', () => {
  for (const type of ['qmreboot', 'qmigrate', 'vzmigrate', 'vzdump', 'qmstart'])
    expect(found({}, { tasks: [{ ...living, type }] })).toEqual([])
  for (const type of ['startall', 'stopall', 'migrateall'])
    expect(found({}, { tasks: [{ ...living, type, subject: '' }] })).toEqual([])
  expect(found({}, { tasks: [{ ...living, type: 'startall', subject: '', node: 'birch' }] })).toEqual(['guest/101'])
  expect(found({ lock: 'migrate' })).toEqual([])
})

test('ignores a backup that stops the guest, and a backup of a guest that was off before does not end the problem', () => {
  expect(found({ lock: 'backup' }, { lockedFor: 110, offFor: 100 })).toEqual([])
  expect(found({ lock: 'backup' }, { lockedFor: 100, offFor: 5000 })).toEqual(['guest/101'])
})

test('ignores HA guests and locked guests, which have their own rules, and unread configurations', () => {
  expect(found({ ha: 'stopped' })).toEqual([])
  expect(found({ lock: 'suspended' })).toEqual([])
  expect(subjectsOf(guestDownUnexpectedly, { ...facts(), guestConfigs: keyedTestReadings({}) })).toEqual([])
})

test('reports nothing for malformed values in onboot', () => {
  expect(found({}, { onboot: 'maybe' })).toEqual([])
})

test('ignores a guest that has never run, until its node has booted without starting it', () => {
  const given = facts()
  const since = (at: number) => {
    const stateSince = new Map([...given.observed.value.stateSince, ['101:new', at]])
    return subjectsOf(guestDownUnexpectedly, {
      ...given,
      observed: testReading({ ...given.observed.value, stateSince }),
    })
  }
  expect(since(now - 60)).toEqual([])
  expect(since(1)).toEqual(['guest/101'])
})

test('a guest whose start has failed has only stopped by itself if it did so before that start', () => {
  const tasks = [{ state: 'failed', startedAt: ago(50), endedAt: ago(45) } as const]
  const after = (more: More) => found({ downSince: ago(45) }, { onboot: '0', tasks, ...more })
  expect(after({ ran: false })).toEqual([])
  expect(after({ offFor: 40 })).toEqual([])
  expect(after({ offFor: 100 })).toEqual(['guest/101'])
})
