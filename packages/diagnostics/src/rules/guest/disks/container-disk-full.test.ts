import { expect, test } from 'vitest'
import { config, keyedTestReadings, findingsOf, guest, testReading, subjectsOf } from '../../../testing/inputs.ts'
import { containerDiskFull } from './container-disk-full.ts'

const facts = (used: number | null, max: number | null, more = {}) => ({
  guestUsage: testReading([guest(101, { kind: 'lxc', diskUsed: used, diskMax: max, ...more })]),
})

test('accepts usage below the threshold', () => {
  expect(subjectsOf(containerDiskFull, facts(89, 100))).toEqual([])
})

test('reports usage from the threshold on', () => {
  expect(findingsOf(containerDiskFull, facts(90, 100))).toMatchObject([
    { severity: 'warning', params: { percent: 90 } },
  ])
  expect(findingsOf(containerDiskFull, facts(97, 100))).toMatchObject([{ severity: 'critical' }])
})

test('ignores VMs, whose number has another meaning, and stopped containers', () => {
  expect(subjectsOf(containerDiskFull, facts(99, 100, { kind: 'qemu' }))).toEqual([])
  expect(subjectsOf(containerDiskFull, facts(99, 100, { state: 'stopped' }))).toEqual([])
})

test('reports nothing for unknown, zero and negative values', () => {
  for (const [used, max] of [
    [null, 100],
    [5, null],
    [5, 0],
    [-5, 100],
  ] as const)
    expect(subjectsOf(containerDiskFull, facts(used, max))).toEqual([])
})

test.each([
  ['local:100/vm-100-disk-0.raw', { severity: 'critical', impact: 'outage', params: { percent: 100 } }],
  ['tank:subvol-100-disk-0', { severity: 'warning', impact: 'risk', params: { percent: 93 } }],
])('93 percent of %s is %j, because only ext4 has a reserve', (rootfs, expected) => {
  const given = facts(0.932e9, 1e9)
  const guestConfigs = keyedTestReadings({ [String(given.guestUsage.value[0]?.id)]: config({ rootfs }) })
  expect(findingsOf(containerDiskFull, { ...given, guestConfigs })).toMatchObject([expected])
})
