import { expect, test } from 'vitest'
import { reusingConfigs } from './reused-configs.ts'

test('a configuration is only read again after a write, after a second, or for another guest', async () => {
  let [reads, nowMs] = [0, 0]
  const { pve, forget } = reusingConfigs({ guest: { config: async () => ++reads } } as never, {
    monotonic: () => nowMs,
  })
  const read = (vmid = 101) => pve.guest.config({ kind: 'qemu', node: 'alder', vmid })
  expect([await read(), await read()]).toEqual([1, 1])
  forget()
  expect(await read()).toBe(2)
  nowMs = 1000
  expect([await read(), await read(102)]).toEqual([3, 4])
})
