import { expect, test } from 'vitest'
import type { Package } from '../../engine/rule-input.ts'
import { keyedTestReadings, node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeKernelNotRunning } from './node-kernel-not-running.ts'

const facts = (
  running: string | undefined,
  kernels: Record<string, string>,
  state: 'online' | 'offline' = 'online',
) => ({
  nodes: testReading([node('alder', { state })]),
  nodePackages: keyedTestReadings<readonly Package[]>({
    alder: [
      { Package: 'proxmox-ve', CurrentState: 'Installed', RunningKernel: running },
      ...Object.entries(kernels).map(([name, CurrentState]) => ({ Package: name, CurrentState })),
    ],
  }),
})

test('accepts a node with its newest kernel running', () => {
  const kernels = { 'proxmox-kernel-6.8.12-4-pve': 'Installed', 'proxmox-kernel-6.8.12-3-pve-signed': 'Installed' }
  expect(subjectsOf(nodeKernelNotRunning, facts('6.8.12-4-pve', kernels))).toEqual([])
})

test('compares version numbers as numbers', () => {
  const kernels = { 'proxmox-kernel-6.8.12-4-pve': 'Installed', 'proxmox-kernel-6.8.12-10-pve-signed': 'Installed' }
  expect(paramsOf(nodeKernelNotRunning, facts('6.8.12-4-pve', kernels))).toMatchObject({
    node: 'alder',
    running: '6.8.12-4-pve',
    newest: '6.8.12-10-pve',
  })
})

test('ignores removed kernels, and packages that only name a series', () => {
  const kernels = {
    'proxmox-kernel-7.0.1-1-pve': 'ConfigFiles',
    'proxmox-kernel-7.0': 'Installed',
    'proxmox-kernel-helper': 'Installed',
    'proxmox-kernel-6.8.12-4-pve': 'Installed',
  }
  expect(subjectsOf(nodeKernelNotRunning, facts('6.8.12-4-pve', kernels))).toEqual([])
})

test('reports nothing for missing values, newer running kernels and offline nodes', () => {
  const kernels = { 'proxmox-kernel-6.8.12-4-pve': 'Installed' }
  expect(subjectsOf(nodeKernelNotRunning, facts(undefined, kernels))).toEqual([])
  expect(subjectsOf(nodeKernelNotRunning, facts('6.8.12-4-pve', {}))).toEqual([])
  expect(subjectsOf(nodeKernelNotRunning, facts('7.0.1-1-pve', kernels))).toEqual([])
  expect(subjectsOf(nodeKernelNotRunning, facts('6.8.12-3-pve', kernels, 'offline'))).toEqual([])
})
