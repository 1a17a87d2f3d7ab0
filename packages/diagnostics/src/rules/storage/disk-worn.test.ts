import { expect, test } from 'vitest'
import { diskInputs } from '../../testing/disks.ts'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { diskWorn } from './disk-worn.ts'

const disk = (wearout: number | string | undefined, type = 'nvme') => ({ devpath: '/dev/nvme0n1', wearout, type })

test('reports a disk from the threshold on, where PVE returns the remaining life', () => {
  expect(subjectsOf(diskWorn, diskInputs([disk(16)]))).toEqual([])
  expect(findingsOf(diskWorn, diskInputs([disk(15)]))[0]).toMatchObject({
    severity: 'warning',
    subject: { id: 'alder/nvme0n1' },
    params: { disk: '/dev/nvme0n1', percent: 85, model: '–' },
  })
  expect(findingsOf(diskWorn, diskInputs([disk(5)]))[0]?.severity).toBe('critical')
  expect(subjectsOf(diskWorn, diskInputs([disk('30')]), { profile: 'production' })).toHaveLength(1)
})

test('ignores disks without a value, and hard disks', () => {
  for (const wearout of ['N/A', '', undefined, Number.NaN])
    expect(subjectsOf(diskWorn, diskInputs([disk(wearout)]))).toEqual([])
  expect(subjectsOf(diskWorn, diskInputs([disk(0, 'hdd')]))).toEqual([])
})

test('ignores values above 100, and reports a disk that is worn beyond its rating', () => {
  expect(subjectsOf(diskWorn, diskInputs([disk(101), disk(255)]))).toEqual([])
  expect(findingsOf(diskWorn, diskInputs([disk(-12)]))).toMatchObject([
    { severity: 'critical', params: { percent: 112 } },
  ])
})
