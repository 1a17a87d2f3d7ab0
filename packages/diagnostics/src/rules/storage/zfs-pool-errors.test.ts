import { expect, test } from 'vitest'
import type { ZfsPoolStatus } from '../../engine/rule-input.ts'
import { zfsPoolInputs } from '../../testing/disks.ts'
import { repairsOf } from '../../engine/repairs.ts'
import { findingsOf, guest, testReading } from '../../testing/inputs.ts'
import { zfsPoolErrors } from './zfs-pool-errors.ts'

const found = (more: Partial<ZfsPoolStatus>) =>
  findingsOf(zfsPoolErrors, {
    ...zfsPoolInputs([{ name: 'tank', health: 'ONLINE', errors: 'No known data errors', ...more }]),
    guests: testReading([guest(100, { name: 'web' })]),
  })
const disk = (errors: number, state = 'ONLINE') => ({ name: '/dev/disk/by-id/ata-WDC_1-part1', state, errors })

test('accepts a pool without errors, and leaves failed disks to the rule for degraded pools', () => {
  expect(found({ devices: [disk(0)] })).toEqual([])
  expect(found({ health: 'DEGRADED', devices: [disk(40, 'FAULTED')] })).toEqual([])
})

test('lost data is critical although the pool is online', () => {
  expect(found({ errors: "21 data errors, use '-v' for a list" })).toMatchObject([{ severity: 'critical' }])
})

test('names a disk with errors that ZFS has repaired', () => {
  expect(found({ devices: [disk(3)] })).toMatchObject([{ severity: 'warning', params: { disks: 'WDC_1' } }])
})

const repairs = (more: Partial<ZfsPoolStatus>) => found(more).flatMap((problem) => repairsOf(zfsPoolErrors, problem))

test('says what a scrub has repaired, and offers the replacement instead of another scrub', () => {
  const pool = { devices: [disk(24)], scan: 'scrub repaired 3M in 00:00:08 with 0 errors on Thu Dec 31 20:35:13 2026' }
  expect(found(pool)).toMatchObject([{ params: { context: 'repaired', size: '3 MiB', disks: 'WDC_1' } }])
  expect(repairs(pool).map(({ runbook }) => runbook)).toEqual(['zfs-disk-replace', 'zfs-clear-errors'])
})

const ofWeb = { path: '/tank/subvol-100-disk-0/secret.txt', vmid: 100, isInSnapshot: false }
const film = { path: '/tank/media/film.mkv', vmid: null, isInSnapshot: false }

test.each([
  [[ofWeb], { context: 'guests', names: 'web' }, 'guest-restore'],
  [[ofWeb, film], { context: 'guestsAndFiles', names: 'web' }, 'guest-restore'],
  [[film], { context: 'files', path: film.path }, 'zfs-scrub'],
  [[{ ...ofWeb, isInSnapshot: true }], { context: 'snapshots' }, 'zfs-scrub'],
  [undefined, { context: 'data' }, 'zfs-scrub'],
])('damage leads to the restore of its guest, and names none of its files (%#)', (damage, params, first) => {
  const pool = { errors: '1 data errors', damage }
  expect(found(pool)).toMatchObject([{ params }])
  expect(JSON.stringify(found(pool))).not.toContain('secret')
  expect(repairs(pool)[0]?.runbook).toBe(first)
})

test('lost data includes the problem of a degraded pool, but not that of a suspended one', () => {
  const included = (health: string) => found({ health, errors: '1 data errors' })[0]?.includes?.join()
  expect(included('DEGRADED')).toContain('zfs-pool-degraded')
  expect(included('SUSPENDED')).not.toContain('zfs-pool-degraded')
})
