import { expect, test } from 'vitest'
import { vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { secureBootCertificatesOld as rule } from './secure-boot-certificates-old.ts'

test.each([
  ['efitype=4m,pre-enrolled-keys=1,size=4M', 1],
  ['efitype=4m,pre-enrolled-keys=1,ms-cert=2023w,size=4M', 1],
  ['efitype=4m,pre-enrolled-keys=1,ms-cert=2023k,size=4M', 0],
  ['efitype=4m,pre-enrolled-keys=0,size=4M', 0],
  ['pre-enrolled-keys=1,size=128K', 0],
])('an EFI disk with %s is reported %i times', (options, count) => {
  expect(subjectsOf(rule, vmInputs({ bios: 'ovmf', efidisk0: `a:vm-100-disk-1,${options}` }))).toHaveLength(count)
})
