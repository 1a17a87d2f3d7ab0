import { expect, test } from 'vitest'
import { compareKernels } from './kernel.ts'

const kernel = (version: string, CurrentState = 'Installed') => ({ Package: `proxmox-kernel-${version}`, CurrentState })

test('an installed kernel that is newer than the running one requires a restart', () => {
  const packages = [
    kernel('7.0.9-1-pve'),
    kernel('7.0.14-1-pve-signed'),
    kernel('7.0'),
    kernel('7.2.0-1-pve', 'NotInstalled'),
  ]
  expect(compareKernels(packages, '7.0.9-1-pve')).toEqual({
    running: '7.0.9-1-pve',
    newest: '7.0.14-1-pve',
    rebootNeeded: true,
  })
  expect(compareKernels(packages, '7.0.14-1-pve').rebootNeeded).toBe(false)
})

test('without an installed kernel in the list, the result is unknown', () => {
  expect(compareKernels([{ Package: 'proxmox-ve', RunningKernel: '7.0.14-1-pve' }], undefined)).toEqual({
    running: '7.0.14-1-pve',
    newest: null,
    rebootNeeded: null,
  })
})
