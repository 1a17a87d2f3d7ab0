import type { ScheduleAction } from '@steward/contracts'
import { expectBlock } from '@steward/runbooks/testing/assertions'
import { expect, test } from 'vitest'
import { fakeActor, type ActorSetUp } from '../runs/testing/fake-actor.ts'
import { planSchedule, type PlanDeps } from './plan.ts'

type Change = ActorSetUp & { action?: object; cron?: string; hasTestToken?: boolean }
type Row = [condition: string, change: Change, refusal: Parameters<typeof expectBlock>[1]]

async function planOf(usual: ScheduleAction, change: Change) {
  const { action, cron = '0 3 * * *', hasTestToken = true } = change
  const actor = fakeActor(change)
  const deps = {
    clock: { now: () => Date.UTC(2026, 11, 20) },
    channel: { provenNodes: async () => new Map([['alder', new Set(['packages-upgrade'])]]) },
    testToken: { actorFor: async () => (hasTestToken ? actor : null) },
    makePlan: async () => ({ plan: { checks: [] } }),
    updateRecords: { guest: () => null },
  } as unknown as PlanDeps
  const request = {
    action: { ...usual, ...action },
    recurrence: { cron, timeZone: 'UTC' },
    key: 'k',
    replaces: null,
  }
  const { plan } = await planSchedule(actor, request, deps)
  return plan
}

function testSchedule(usual: ScheduleAction, rows: Row[]) {
  for (const [condition, change, key] of [['nothing is wrong', {}, null] as Row, ...rows])
    test(`a ${usual.kind} schedule is ${key ? 'blocked' : 'allowed'} if ${condition}`, async () => {
      const plan = await planOf(usual, change)
      expectBlock(plan.checks, key)
      expect(plan.blocked).toBe(key !== null)
    })
}

const guests = { vmids: [101] }
const needs = (...privileges: string[]) =>
  privileges.map((lacks): Row => [`the user lacks ${lacks}`, { lacks }, 'schedule.missing'])

testSchedule({ kind: 'shutdown', guests }, [
  ...needs('VM.PowerMgmt', 'VM.Audit'),
  ['it never fires', { cron: '0 3 30 2 *' }, 'schedule.never'],
  ['the cluster has no reading token', { hasReadingToken: false }, 'schedule.no-reading-token'],
  ['a guest does not exist', { action: { guests: { vmids: [101, 102] } } }, 'schedule.guest-unknown'],
  ['the user may not see the guest', { seesGuest: false }, 'schedule.guest-unknown'],
  ['the pool does not exist', { action: { guests: { pool: 'work' } } }, 'schedule.pool-unknown'],
  ['the pool is empty', { action: { guests: { pool: 'family' } } }, null],
  ['the only guest runs Steward', { guest: { runsSteward: true } }, 'schedule.no-guests'],
  [
    'its role was given more privileges',
    { replies: { roles: [{ roleid: 'StewardPower', privs: 'VM.Audit,VM.PowerMgmt,VM.Allocate' }] } },
    'schedule.role-differs',
  ],
])

testSchedule({ kind: 'snapshot', guests, 'keep-last': 3, keepDays: null }, [
  ...needs('VM.Snapshot'),
  ['no guest can have snapshots', { replies: { qemuFeature: { hasFeature: 0 } } }, 'schedule.no-snapshots'],
])

testSchedule({ kind: 'restore-test', guests }, [
  ...needs('VM.Backup'),
  ['restore tests have no token', { hasTestToken: false }, 'restore-test.no-token'],
])

testSchedule({ kind: 'guest-updates', guests }, [
  ...needs('VM.GuestAgent.Unrestricted', 'VM.PowerMgmt', 'VM.Snapshot', 'VM.Backup'),
  ['root updates a container', { guest: { kind: 'lxc' } }, null],
  ['another user updates a VM', { user: 'lena@pve' }, null],
  ['another user updates a container', { user: 'lena@pve', guest: { kind: 'lxc' } }, 'schedule.containers-root-only'],
])

testSchedule({ kind: 'node-updates', nodes: ['alder'], runningGuests: 'migrate' }, [
  ...needs('Sys.Modify', 'Sys.PowerMgmt'),
  ['the user is root of another realm', { user: 'root@pve' }, 'schedule.root-only'],
  ['a node does not exist', { action: { nodes: ['alder', 'elm'] } }, 'schedule.node-unknown'],
  ['a node has no SSH access', { action: { nodes: ['alder', 'beech'] } }, 'schedule.no-ssh'],
])

test('a time without minutes is questioned, with the likely intention', async () => {
  const warningFor = async (cron: string) =>
    (await planOf({ kind: 'shutdown', guests }, { cron })).checks.find(({ id }) => id === 'minutes')
  expect(await warningFor('* 3 * * *')).toMatchObject({
    level: 'warning',
    says: { params: { suggestion: '0 3 * * *' } },
  })
  expect(await warningFor('*/30 3 * * *')).toBeUndefined()
})
