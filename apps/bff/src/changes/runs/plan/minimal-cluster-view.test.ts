import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { systemClock } from '../../../runtime/clock.ts'
import { readMinimalClusterView } from './minimal-cluster-view.ts'

test('reading a joining node takes two calls, which show its guests, its storages and that it is in no cluster', async () => {
  const calls: string[] = []
  const answers: Readonly<Record<string, unknown>> = {
    clusterResources: [
      { id: 'node/solo', type: 'node', node: 'solo', status: 'online' },
      { id: 'lxc/105', type: 'lxc', vmid: 105, node: 'solo', name: 'paper', status: 'running' },
      {
        id: 'storage/solo/vault',
        type: 'storage',
        storage: 'vault',
        node: 'solo',
        status: 'available',
        content: 'backup',
      },
    ],
    clusterStatus: [{ id: 'node/solo', type: 'node', name: 'solo', local: 1, online: 1, nodeid: 0 }],
  }
  const call = async (name: string) => {
    calls.push(name)
    return { data: answers[name], via: 'solo' }
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the calls of this test exist
  const clusterState = (await readMinimalClusterView({ call } as unknown as PveApi, systemClock)).clusterState()
  expect(calls).toEqual(['clusterResources', 'clusterStatus'])
  expect([...clusterState.guests.values()].map(({ name, node }) => [name, node])).toEqual([['paper', 'solo']])
  expect([...clusterState.storages.values()].map(({ storage }) => storage)).toEqual(['vault'])
  expect([...clusterState.nodes.values()].map(({ name, state }) => [name, state])).toEqual([['solo', 'online']])
  expect(clusterState.quorum.state).toBe('single-node')
})
