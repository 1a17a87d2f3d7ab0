import { expect, test } from 'vitest'
import { zfsPoolInputs } from '../../testing/disks.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { zfsPoolDegraded } from './zfs-pool-degraded.ts'

test('accepts online pools, and nodes without pools', () => {
  expect(subjectsOf(zfsPoolDegraded, zfsPoolInputs([{ name: 'tank', health: 'ONLINE' }]))).toEqual([])
  expect(subjectsOf(zfsPoolDegraded, zfsPoolInputs([]))).toEqual([])
})

test('reports every bad state', () => {
  for (const health of ['DEGRADED', 'FAULTED', 'UNAVAIL', 'SUSPENDED'])
    expect(paramsOf(zfsPoolDegraded, zfsPoolInputs([{ name: 'tank', health }]))).toMatchObject({
      node: 'alder',
      pool: 'tank',
      health,
    })
})

test('reports nothing for unknown and missing states, and offline nodes', () => {
  expect(
    subjectsOf(
      zfsPoolDegraded,
      zfsPoolInputs([
        { name: 'tank', health: '-' },
        { name: 'b', health: '' },
      ]),
    ),
  ).toEqual([])
  expect(subjectsOf(zfsPoolDegraded, zfsPoolInputs([{ name: 'tank', health: 'DEGRADED' }], 'offline'))).toEqual([])
})

test('names the failed disk, and no idle spare', () => {
  const devices = ['ONLINE', 'FAULTED', 'AVAIL'].map((state, at) => ({
    name: `/dev/sd${'abc'[at]}1`,
    state,
    errors: 0,
  }))
  expect(paramsOf(zfsPoolDegraded, zfsPoolInputs([{ name: 'tank', health: 'DEGRADED', devices }]))).toMatchObject({
    disks: 'sdb1',
  })
})

test('names a missing disk by model and serial number, and repairs it by its number', () => {
  const devices = [{ name: '1936', formerPath: '/dev/disk/by-id/ata-WD40_WX12-part1', state: 'UNAVAIL', errors: 0 }]
  const params = paramsOf(zfsPoolDegraded, zfsPoolInputs([{ name: 'tank', health: 'DEGRADED', devices }]))
  expect(params).toMatchObject({ disks: 'WD40_WX12', member: '1936' })
})
