import { expect, test } from 'vitest'
import type { ZfsPoolStatus } from '../../engine/rule-input.ts'
import { zfsPoolInputs } from '../../testing/disks.ts'
import { findingsOf } from '../../testing/inputs.ts'
import { zfsPoolErrors } from './zfs-pool-errors.ts'

const found = (more: Partial<ZfsPoolStatus>) =>
  findingsOf(
    zfsPoolErrors,
    zfsPoolInputs([{ name: 'tank', health: 'ONLINE', errors: 'No known data errors', ...more }]),
  )
const disk = (errors: number, state = 'ONLINE') => ({ name: '/dev/disk/by-id/ata-WDC_1-part1', state, errors })

test('accepts a pool without errors, and leaves failed disks to the rule for degraded pools', () => {
  expect(found({ devices: [disk(0)] })).toEqual([])
  expect(found({ health: 'DEGRADED', devices: [disk(40, 'FAULTED')] })).toEqual([])
})

test('lost data is critical although the pool is online', () => {
  expect(found({ errors: "21 data errors, use '-v' for a list" })).toMatchObject([{ severity: 'critical' }])
})

test('names a disk with errors that ZFS has repaired', () => {
  expect(found({ devices: [disk(3)] })).toMatchObject([{ severity: 'warning', params: { disks: 'ata-WDC_1-part1' } }])
})
