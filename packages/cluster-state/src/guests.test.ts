import { guestVerdict } from '@steward/verdicts'
import { expect, test } from 'vitest'
import { buildTestState, guestResource, nodeResource } from './testing/builders.ts'

const listed = (values: object) => ({
  resources: [nodeResource('alder'), guestResource(100, { maxdisk: 1e9, ...values })],
})

test.each([
  ['no disk metrics', { uptime: 110 }, 'guest-panicked'],
  ['disk metrics', { uptime: 110, diskread: 900 }, 'running'],
  ['a new process', { uptime: 3 }, 'running'],
  ['no disk', { uptime: 110, maxdisk: 0 }, 'running'],
])('a crashed VM that PVE then lists as running, with %s', (_, values, state) => {
  const before = buildTestState(listed({ status: 'guest-panicked', diskread: 500 }))
  expect(buildTestState(listed(values), before).guests.get('100')?.state).toBe(state)
})

test.each([
  [500, 'io-error'],
  [0, 'running'],
])('a halted VM that had read %d bytes is %s after two lists without disk metrics', (diskread, state) => {
  const before = buildTestState(listed({ uptime: 110 }), buildTestState(listed({ status: 'io-error', diskread })))
  expect(buildTestState(listed({ uptime: 120 }), before).guests.get('100')?.state).toBe(state)
})

test('a guest that was moved off a failed node does not run until PVE has a newer status than the last one', () => {
  const on = (node: string, uptime: number, alder = 'offline') => ({
    resources: [nodeResource('alder', { status: alder }), nodeResource('birch'), guestResource(100, { node, uptime })],
  })
  const failed = buildTestState(on('alder', 500), buildTestState(on('alder', 500, 'online')))
  const moved = buildTestState(on('birch', 500), failed)
  expect(moved.guests.get('100')).toMatchObject({ state: 'unknown', lostWithNode: true })
  expect(buildTestState(on('birch', 4), moved).guests.get('100')).toMatchObject({
    state: 'running',
    lostWithNode: false,
  })
})

test('a guest that HA is relocating is not off on purpose', () => {
  const guestConfigs = new Map([['100', { startsAtBoot: false, addresses: [], readAt: 0 }]])
  const purposeIn = (hastate: string) =>
    buildTestState({ ...listed({ status: 'stopped', hastate }), guestConfigs }).guests.get('100')?.offOnPurpose
  expect(['relocate', 'stopped'].map(purposeIn)).toEqual([null, 'not-started-at-boot'])
})

test('a guest that its node is about to start at boot is not off on purpose', () => {
  const task = (type: string, id: string, starttime: number) => ({
    upid: `UPID:alder:1:1:${starttime}:${type}:${id}:root@pam:`,
    node: 'alder',
    user: 'root@pam',
    status: 'OK',
    type,
    id,
    starttime,
    endtime: starttime + 5,
  })
  const verdictOf = (startsAtBoot: boolean, uptime: number, ...more: ReturnType<typeof task>[]) => {
    const beforeReboot = buildTestState({
      now: 8000,
      resources: [nodeResource('alder', { uptime: 7000 }), guestResource(100, { status: 'running', uptime: 6000 })],
    })
    const { guests } = buildTestState(
      {
        resources: [nodeResource('alder', { uptime }), guestResource(100, { status: 'stopped', uptime: 0 })],
        tasks: [task('qmshutdown', '100', 9000), ...more],
        guestConfigs: new Map([['100', { startsAtBoot, addresses: [], readAt: 9000 }]]),
      },
      beforeReboot,
    )
    return guestVerdict(guests.get('100')!).state
  }
  expect(verdictOf(true, 60)).toBe('changing')
  expect(verdictOf(false, 60)).toBe('off')
  expect(verdictOf(true, 600)).toBe('off')
  expect(verdictOf(true, 60, task('startall', '', 9960))).toBe('off')
})
