import { expect, test, vi } from 'vitest'
import { readConfig } from './guest-config.ts'

test.for([
  ['qemu', 1],
  ['lxc', 0],
] as const)('a user’s reading of a %s guest is passed on %i times', async ([kind, times]) => {
  const api = { call: async () => ({ data: [{ key: 'digest', value: 'one' }] }) }
  const onConfig = vi.fn<() => void>()
  await readConfig(api as never, { kind, node: 'pve', vmid: 101 }, onConfig)
  expect(onConfig).toHaveBeenCalledTimes(times)
})
