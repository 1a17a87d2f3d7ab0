import { expect, test } from 'vitest'
import { declaredStateOf } from './desired-state.ts'

const call = (method: string, path: string, parameters: object) => ({
  act: { kind: 'pve', at: null, method, path: `/nodes/a/qemu/${path}`, parameters },
})
const grow = (disk: string) => call('PUT', '102/resize', { disk, size: '9G' })

test.each([
  ['one disk grows', true, [grow('scsi0')]],
  ['two disks grow', false, [grow('scsi0'), grow('scsi1')]],
  ['a disk gets an option', false, [call('PUT', '102/config', { scsi0: 'fast:vm-102-disk-0,backup=0' })]],
])('a clone of which %s can be declared: %s', (_, isDeclared, steps) => {
  expect(declaredStateOf([call('POST', '101/clone', { newid: '102' }), ...steps] as never) !== null).toBe(isDeclared)
})
