import { expect, test } from 'vitest'
import { createRecurringStartCheck } from './start-check.ts'

const dueAt = Date.UTC(2026, 0, 5, 3) / 1000

function decide({ kind = 'reboot', lateSec = 0, freeze = false, state = 'connected' }) {
  const poller = {
    listsNow: async () => {},
    status: () => ({ connection: { state } }),
    readings: () => ({ resources: [] }),
  }
  const check = createRecurringStartCheck({
    clock: { now: () => (dueAt + lateSec) * 1000, monotonic: () => 0 },
    findCluster: () => ({ freeze, upsStatus: () => null, sharedPoller: () => poller }),
    checkAccess: async () => ({ actor: { clusterView: {}, cluster: { identities: { isSuspect: () => true } } } }),
  } as never)
  const recurrence = { cron: '0 3 * * *', timeZone: 'UTC' }
  const recurring = { definition: { action: { kind, guests: { vmids: [101] } }, recurrence } }
  return check({ window: { from: dueAt }, status: {}, recurring } as never)
}

test.each([
  ['reboot', 1],
  ['node-updates', 2],
  ['guest-updates', 2],
  ['shutdown', 12],
])('%s waits during a freeze, and is missed after %i hours', async (kind, hours) => {
  const lateSec = hours * 3600
  expect(await decide({ kind, lateSec, freeze: true })).toEqual({ kind: 'wait', reason: 'freeze' })
  expect(await decide({ kind, lateSec: lateSec + 1 })).toMatchObject({ kind: 'fail', result: { state: 'missed' } })
})

test('a schedule waits while the cluster state is old, or its guest may have been replaced', async () => {
  expect(await decide({ state: 'away' })).toEqual({ kind: 'wait', reason: 'pve' })
  expect(await decide({})).toEqual({ kind: 'wait', reason: 'busy' })
})
