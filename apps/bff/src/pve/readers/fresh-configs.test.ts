import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { createFreshConfigReader } from './fresh-configs.ts'

test('a slow response from before a change does not replace a newer one', async () => {
  const slow = Promise.withResolvers<{ data: object[] }>()
  const line = (value: string) => ({ data: [{ key: 'ipconfig0', value }] })
  const answers = [slow.promise, Promise.resolve(line('ip=10.0.0.7/24'))]
  const call = async (name: string) => {
    if (name === 'clusterResources') return { data: [{ vmid: 101, node: 'alder', type: 'qemu' }] }
    return name === 'qemuPending' ? answers.shift() : { data: [] }
  }
  const configs = createFreshConfigReader({
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only what is asked here
    api: { call } as unknown as PveApi,
    clock: { now: () => 1_000_000, monotonic: () => 1_000_000 },
    budget: { room: () => 100 },
    signal: new AbortController().signal,
    clusterState: () => ({ nodes: new Map([['alder', { state: 'online' }]]), guests: new Map() }),
    gathered: { inputs: { guestConfigs: { read: new Map() } } },
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- as above
  } as unknown as Parameters<typeof createFreshConfigReader>[0])
  const before = configs.read()
  await new Promise((done) => setImmediate(done))
  configs.noteWritten('101')
  await configs.read()
  slow.resolve(line('ip=dhcp'))
  await before
  expect((await configs.read()).get('101')?.value.values['ipconfig0']).toBe('ip=10.0.0.7/24')
  expect((await before).get('101')?.value.values['ipconfig0']).toBe('ip=10.0.0.7/24')
})
