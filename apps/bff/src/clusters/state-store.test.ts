import { buildClusterState, emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { packClusterState, unpackClusterState } from './state-store.ts'

const unread = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null, answers: [] }
const details = { nodeDetails: new Map(), guestConfigs: new Map(), reportedAddresses: new Map() }

function poll(now: number, uptime: number, before: ClusterState = emptyClusterState) {
  const resources = [{ id: 'node/alder', type: 'node', node: 'alder', status: 'online', uptime }]
  return buildClusterState({ ...unread, ...details, now, resources }, before)
}

test.each([
  ['continues if the metrics are the same', 500, 1000],
  ['ends if they have changed', 600, null],
  ['ends if the node has rebooted', 20, null],
])('after a restart, the stall of a node’s metrics %s', (_, uptime, stalledSince) => {
  const text = packClusterState(poll(1040, 500, poll(1000, 500)), new Map())
  const restored = unpackClusterState({ at: 1040, text }, 1100)?.clusterState
  expect(poll(1100, uptime, restored).nodes.get('alder')?.stalledSince).toBe(stalledSince)
})

test.each([
  ['is kept over a short gap', 1100, 1010],
  ['is dropped after a long one', 5000, null],
  ['does not lie in the future if the clock was set back', 900, 900],
])('the time since which the cluster has been unreadable %s', (_, now, since) => {
  const text = packClusterState(poll(1000, 500), new Map(), { since: 1010, at: 1040 })
  expect(unpackClusterState({ at: 1000, text }, now)?.unreadableSince).toBe(since)
})
