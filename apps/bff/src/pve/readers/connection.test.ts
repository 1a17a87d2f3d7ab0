import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { unreadableClusterFinding } from '../../health/incidents/unreadable-cluster.ts'
import { createConnectionTracker } from './connection.ts'

const request = { call: 'clusterResources', path: '/cluster/resources', sent: true }

function stateAfter(...errors: PveError[]) {
  const tracker = createConnectionTracker({ endpoints: () => [] } as never, () => 100)
  tracker.up()
  for (const error of errors) tracker.down(error, 0)
  return tracker.now()
}

test('one request that times out means a slow PVE, a second one an unreachable cluster', () => {
  const timeout = new PveError({ ...request, kind: 'timeout', reason: 'no answer' })
  expect(stateAfter(timeout)).toMatchObject({ state: 'away', cause: 'slow' })
  expect(stateAfter(timeout, timeout)).not.toHaveProperty('cause')
})

test('a node that answers without pve-cluster is notified with that service', () => {
  const state = stateAfter(new PveError({ ...request, kind: 'failed', reason: 'RPCEnvironment init request failed' }))
  expect(
    unreadableClusterFinding(
      { id: 'home', name: 'home', members: [], findings: new Map(), isShutDown: false },
      state,
      200,
    )?.params,
  ).toMatchObject({ service: 'pve-cluster' })
})

test('an outage from before a restart only continues if the first attempt fails too', () => {
  const timeout = new PveError({ ...request, kind: 'timeout', reason: 'no answer' })
  const tracker = createConnectionTracker({ endpoints: () => [] } as never, () => 100, 30)
  expect(tracker.now()).toEqual({ state: 'connecting' })
  tracker.down(timeout, 0)
  expect(tracker.now()).toMatchObject({ state: 'away', since: 30 })
  tracker.up()
  tracker.down(timeout, 0)
  expect(tracker.now()).toMatchObject({ state: 'away', since: 100 })
})
