import { say } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { findObstacle } from './obstacles.ts'

test('an accepted difference does not end the wait for a guest that may have been replaced', () => {
  const confirmed = {
    hash: 'same',
    plan: { checks: [] },
    record: { runbook: 'guest-power' },
    accepted: [say('planned.changed')],
  }
  const plan = { hash: 'same', missing: [], checks: [], subject: { kind: 'guest', id: '101' } }
  const obstacleIf = (isSuspect: boolean) => {
    const identities = { originOf: () => ({ since: 0 }), isSuspect: () => isSuspect }
    const viewer = { cluster: { identities, sharedFindings: () => null }, clusterView: {} }
    return findObstacle({ mustMatch: true, createdAt: 1, confirmed } as never, { plan } as never, viewer as never)
  }
  expect(obstacleIf(true)).toMatchObject({ passes: true })
  expect(obstacleIf(false)).toBeNull()
})
