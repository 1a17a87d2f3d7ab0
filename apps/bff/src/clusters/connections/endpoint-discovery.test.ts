import type { ConnectionState } from '@steward/contracts'
import { expect, test, vi } from 'vitest'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../cluster.ts'
import { createEndpointDiscovery } from './endpoint-discovery.ts'
import type { ConnectionService } from './service.ts'

test('the other nodes are learnt again every ten minutes, and within seconds when one has a new certificate', async () => {
  let now = 0
  let state: ConnectionState = { state: 'connected', since: 1 }
  const learnNodes = vi.fn(async () => {})
  const cluster = { connection: () => ({ state }), members: () => ['alder', 'birch'] } as unknown as Cluster
  const due = createEndpointDiscovery({
    clock: { now: () => now, monotonic: () => now } as never,
    log: {} as Log,
    connections: { learnNodes, acceptRenewed: async () => {} } as unknown as ConnectionService,
  })
  const timesAfter = async (seconds: number) => {
    now += seconds * 1000
    await due(cluster)
    return learnNodes.mock.calls.length
  }
  expect(await timesAfter(0)).toBe(1)
  expect(await timesAfter(590)).toBe(1)
  expect(await timesAfter(10)).toBe(2)
  state = { ...state, changed: { endpoint: 'birch', seen: 'BB', pinned: 'AA' } }
  expect(await timesAfter(3)).toBe(3)
  // If the cluster does not vouch for it, asking again would not help.
  expect(await timesAfter(3)).toBe(3)
  state = { ...state, changed: { endpoint: 'alder', seen: 'CC', pinned: 'AA' } }
  expect(await timesAfter(3)).toBe(4)
})

test('a new certificate of the only node is checked at once, and again every ten minutes', async () => {
  let now = 0
  const state: ConnectionState = { state: 'certificate-changed', since: 1, endpoint: 'pve', seen: 'BB', pinned: 'AA' }
  const acceptRenewed = vi.fn(async () => {})
  const cluster = { connection: () => ({ state }) } as unknown as Cluster
  const connections = { acceptRenewed } as unknown as ConnectionService
  const due = createEndpointDiscovery({
    clock: { now: () => now, monotonic: () => now } as never,
    log: {} as Log,
    connections,
  })
  for (const [seconds, times] of [
    [0, 1],
    [300, 1],
    [600, 2],
  ] as const) {
    now = seconds * 1000
    await due(cluster)
    expect(acceptRenewed).toHaveBeenCalledTimes(times)
  }
})
