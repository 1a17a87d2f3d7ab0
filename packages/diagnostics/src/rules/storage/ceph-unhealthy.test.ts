import { expect, test } from 'vitest'
import type { CephStatus } from '../../engine/rule-input.ts'
import { findingsOf, now, testReading } from '../../testing/inputs.ts'
import { cephUnhealthy } from './ceph-unhealthy.ts'

const status = (more: Partial<CephStatus> = {}): CephStatus => ({
  health: 'HEALTH_OK',
  checks: [],
  osds: 6,
  osdsUp: 6,
  ...more,
})
const found = (value: CephStatus | null) =>
  findingsOf(cephUnhealthy, { ceph: testReading(value), stoppingNodes: testReading([]) })
const check = (name: string, message = '') => ({ name, severity: 'HEALTH_WARN', message })

test('accepts a healthy Ceph, and none at all', () => {
  expect(found(status())).toEqual([])
  expect(found(null)).toEqual([])
})

test('reports an OSD that is down as a warning, with Ceph’s message', () => {
  const down = status({ health: 'HEALTH_WARN', osdsUp: 5, checks: [check('OSD_DOWN', '1 osds down')] })
  expect(found(down)).toMatchObject([{ severity: 'warning', params: { up: 5, osds: 6, checks: '1 osds down' } }])
})

test('reports errors and full pools as critical', () => {
  expect(found(status({ health: 'HEALTH_ERR' }))).toMatchObject([{ severity: 'critical' }])
  expect(found(status({ health: 'HEALTH_WARN', checks: [check('POOL_FULL')] }))).toMatchObject([
    { severity: 'critical', params: { checks: 'POOL_FULL' } },
  ])
})

test('shows "?" for a missing number of OSDs', () => {
  expect(found(status({ health: 'HEALTH_WARN', osds: null, osdsUp: null }))).toMatchObject([{ params: { osds: '?' } }])
})

test('the flag noout alone is a notice', () => {
  const checks = [check('OSDMAP_FLAGS', 'noout flag(s) set')]
  expect(found(status({ health: 'HEALTH_WARN', checks }))).toMatchObject([{ severity: 'notice' }])
})

const rebooting = (since: number) => testReading([{ run: 1, node: 'alder', reboots: true, since }])
test.each([
  ['while a change reboots a node', 'OSD_DOWN', rebooting(now - 60), 'notice'],
  ['when that node stays away', 'OSD_DOWN', rebooting(now - 900), 'warning'],
  ['just after the reboot', 'PG_DEGRADED', { ...testReading([]), endedAt: now - 60 }, 'notice'],
  ['long after the reboot', 'PG_DEGRADED', { ...testReading([]), endedAt: now - 600 }, 'warning'],
  ['if data is unavailable during the reboot', 'PG_AVAILABILITY', rebooting(now - 60), 'critical'],
  ['if requests hang', 'SLOW_OPS', testReading([]), 'critical'],
  ['if something else is wrong during the reboot', 'POOL_NEARFULL', rebooting(now - 60), 'warning'],
])('the severity %s', (_, name, stoppingNodes, severity) => {
  const ceph = testReading(status({ health: 'HEALTH_WARN', checks: [check(name)] }))
  expect(findingsOf(cephUnhealthy, { ceph, stoppingNodes })).toMatchObject([{ severity }])
})
