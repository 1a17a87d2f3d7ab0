import { batchRunbookId, say } from '@steward/runbooks'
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

const vm = { vmid: 101, kind: 'qemu', node: 'alder', name: 'web', lock: null }
const removal = {
  runbook: 'guest-delete',
  input: { vmid: 101 },
  facts: { guest: vm, doomed: null, strayDisks: [] },
  viaSsh: [],
}
const warning = { id: 'backup', level: 'warning', says: say('check.no-backup') }
const blocking = { id: 'off', level: 'block', says: say('delete.runs') }
const passing = { id: 'lock', level: 'block', says: say('check.lock'), passes: true }
const subject = { kind: 'guest', id: '101' }
const usual = { hash: 'same', missing: [], checks: [], steps: [], subject, confirm: null, impact: { data: 'none' } }
const moved = { readings: { guest: { ...vm, node: 'beech' }, doomed: null, strayDisks: [] } }
const prepared = (plan = {}, more = {}) => ({
  plan: { ...usual, ...plan },
  input: removal.input,
  readings: removal.facts,
  ...more,
})
const differs = { hash: 'other' }
const batch = { record: { runbook: batchRunbookId }, children: [removal] }
const expiry = { record: { runbook: 'save-point-remove', input: removal.input, facts: { vmids: [101] } } }

type Change = { plan?: object; made?: object; confirmed?: object; problem?: object; since?: number; mustMatch?: false }

test.each<[string, string | null, Change]>([
  ['nothing has changed', null, {}],
  ['a permission is lost', 'planned.missing', { plan: { missing: [{}] } }],
  ['a check blocks', 'delete.runs', { plan: { checks: [warning, passing, blocking] } }],
  [
    'a block was once accepted as a warning',
    'delete.runs',
    { plan: { checks: [blocking] }, confirmed: { accepted: [blocking.says] } },
  ],
  ['a clean-up is blocked', 'planned.changed', { plan: { blocked: true }, mustMatch: false }],
  ['a clean-up has a new warning', null, { plan: { checks: [warning] }, mustMatch: false }],
  ['a new check passes', null, { plan: { checks: [{ ...warning, level: 'ok' }] } }],
  [
    'a passed check now warns',
    'check.no-backup',
    { plan: { checks: [warning] }, confirmed: { plan: { checks: [{ ...warning, level: 'ok' }] } } },
  ],
  ['the warning was in the plan', null, { plan: { checks: [warning] }, confirmed: { plan: { checks: [warning] } } }],
  ['the warning was accepted', null, { plan: { checks: [warning] }, confirmed: { accepted: [warning.says] } }],
  [
    'another warning was accepted',
    'check.no-backup',
    { plan: { checks: [warning] }, confirmed: { accepted: [blocking.says] } },
  ],
  ['the guest is as old as the schedule', null, { since: 10 }],
  [
    'the guest was replaced, even if accepted',
    'planned.guest-replaced',
    { since: 11, confirmed: { accepted: [say('planned.guest-replaced', { vmid: '101' })] } },
  ],
  [
    'a guest of a batch was replaced',
    'planned.guest-replaced',
    { since: 11, plan: { subject: { kind: 'bulk' } }, made: { children: [prepared()] } },
  ],
  ['only the hash differs', null, { plan: { ...differs, confirm: 'web' } }],
  ['a call differs', 'planned.step-differs', { plan: differs, made: moved }],
  [
    'another difference was accepted',
    'planned.step-differs',
    { plan: differs, made: moved, confirmed: { accepted: [say('planned.step-differs', { number: 2 })] } },
  ],
  [
    'a call with a typed confirmation differs',
    'planned.confirm-again',
    { plan: { ...differs, confirm: 'web' }, made: moved },
  ],
  [
    'a call that loses data differs, even if accepted',
    'planned.confirm-again',
    {
      plan: { ...differs, impact: { data: 'lost' } },
      made: moved,
      confirmed: { accepted: [say('planned.confirm-again')] },
    },
  ],
  [
    'a command would now go over SSH',
    'planned.ssh-differs',
    { plan: { ...differs, steps: [{ act: { kind: 'shell', by: 'ssh', node: 'alder' } }] } },
  ],
  [
    'a child run differs',
    'planned.step-differs',
    { confirmed: batch, plan: differs, made: { children: [prepared({}, moved)] } },
  ],
  [
    'a child run is blocked',
    null,
    { confirmed: batch, plan: differs, made: { children: [prepared({ blocked: true }, moved)] } },
  ],
  ['a child run is missing', 'planned.changed', { confirmed: batch, plan: differs }],
  [
    'a risky batch cannot be compared',
    'planned.confirm-again',
    { confirmed: { record: batch.record }, plan: { ...differs, confirm: 'web' } },
  ],
  ['a wizard has the same runs', null, { confirmed: expiry, made: { readings: { vmids: [101] } } }],
  ['a wizard has more runs', 'planned.changed', { confirmed: expiry, made: { readings: { vmids: [101, 102] } } }],
  ['a critical problem is new', 'planned.problems', { problem: {} }],
  ['the problem is older', null, { problem: { since: 10 } }],
  ['the problem is a warning', null, { problem: { severity: 'warning' } }],
  ['the problem is snoozed', null, { problem: { snooze: {} } }],
])('if %s, the obstacle is %s', (_, key, { plan, made, confirmed, problem, since = 0, mustMatch = true }) => {
  const schedule = {
    mustMatch,
    createdAt: 10,
    confirmed: { hash: 'same', plan: usual, record: removal, accepted: [], ...confirmed },
  }
  const cluster = {
    identities: { originOf: () => ({ since }), isSuspect: () => false },
    sharedFindings: () => problem && [{ severity: 'critical', state: 'open', since: 11, snooze: null, ...problem }],
  }
  const obstacle = findObstacle(schedule as never, prepared(plan, made) as never, { cluster, clusterView: {} } as never)
  expect(obstacle?.says.key ?? null).toBe(key)
})
