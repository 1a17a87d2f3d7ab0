import { expect, test } from 'vitest'
import { compareKernels, findOldKernels } from './kernel.ts'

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

test('old kernels exclude the running one, the two newest and the last of each series', () => {
  const versions = ['6.8.4-2', '6.8.12-9', '6.8.12-10', '7.0.2-1', '7.0.9-1', '7.0.14-1']
  const kernels = versions.map((version) => ({
    Package: `proxmox-kernel-${version}-pve-signed`,
    CurrentState: 'Installed',
  }))
  const old = findOldKernels([...kernels, { Package: 'proxmox-ve', RunningKernel: '6.8.4-2-pve' }])
  expect(old.map(({ version }) => version)).toEqual(['7.0.2-1-pve', '6.8.12-9-pve'])
  expect(findOldKernels(kernels)).toEqual([])
})
