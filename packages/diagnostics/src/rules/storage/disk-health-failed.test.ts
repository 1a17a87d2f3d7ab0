import { expect, test } from 'vitest'
import { diskInputs } from '../../testing/disks.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { diskHealthFailed } from './disk-health-failed.ts'

const disk = (health: string | undefined) => ({ devpath: '/dev/sda', health, model: 'OLD HDD', serial: 'X1' })

test('accepts healthy disks', () => {
  for (const health of ['PASSED', 'OK']) expect(subjectsOf(diskHealthFailed, diskInputs([disk(health)]))).toEqual([])
})

test('reports a disk whose self-test has failed', () => {
  expect(subjectsOf(diskHealthFailed, diskInputs([disk('FAILED')]))).toEqual(['node/alder/sda'])
  expect(paramsOf(diskHealthFailed, diskInputs([disk('FAILED')]))).toMatchObject({
    node: 'alder',
    disk: '/dev/sda',
    model: 'OLD HDD',
    serial: 'X1',
    health: 'FAILED',
  })
})

test('ignores disks behind a RAID controller, whose state is not known', () => {
  for (const health of ['UNKNOWN', '', undefined])
    expect(subjectsOf(diskHealthFailed, diskInputs([disk(health)]))).toEqual([])
})

test('shows a dash for a missing model, and ignores an offline node', () => {
  expect(paramsOf(diskHealthFailed, diskInputs([{ devpath: '/dev/sdb', health: 'FAILED' }]))).toMatchObject({
    model: '–',
  })
  expect(subjectsOf(diskHealthFailed, diskInputs([disk('FAILED')], 'offline'))).toEqual([])
})
