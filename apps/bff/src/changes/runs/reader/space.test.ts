import { expect, test, vi } from 'vitest'
import { spaceReader } from './space.ts'

test('beside a hanging share, the usage comes from the last poll, because PVE would wait for the share', async () => {
  const storages = new Map([
    ['pve/local', { node: 'pve', used: 90, max: 100, free: 5, fault: null }],
    ['pve/nas', { node: 'pve', used: 1, max: 2, free: 1, fault: { reason: 'hangs' } }],
  ])
  const api = vi.fn<() => void>()
  const reader = spaceReader({
    api,
    fetchData: api,
    clusterState: () => ({ storages }),
  } as never)
  expect(await reader.usage({ node: 'pve', storage: 'local' })).toEqual({ used: 90, total: 100, free: 5 })
  expect(api).not.toHaveBeenCalled()
})
