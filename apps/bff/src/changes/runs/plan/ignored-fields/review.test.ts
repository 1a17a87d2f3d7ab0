import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RunCheck } from '@steward/contracts'
import { openWorld, params, pressKey, type RunWorld } from '../../testing/world.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('home-lab')))
afterAll(() => world.end())

const ignored = ({ checks }: { checks: readonly RunCheck[] }) =>
  checks.flatMap(({ id, level }) => (id.startsWith('ignored-field:') ? `${level} ${id.split(':')[1]}` : []))
const prune = { storage: 'nas', node: 'alder', last: 2, daily: 0, weekly: 0 }
const job = { storage: 'nas', time: '04:10' }

test.each([
  ['backup-prune', { ...prune, guests: [101] }, []],
  ['backup-job-create', { ...job, guests: [101] }, ['block input.guests']],
  ['backup-job-create', { ...job, which: 'some', guests: [101] }, []],
  ['backup-job-create', { ...job, vmids: [101] }, ['block input.vmids']],
  ['guest-disk-add', { vmid: 101, storage: 'local-lvm', gib: 1, path: '/data' }, ['warning input.path']],
  ['storage-add', { type: 'dir', storage: 'extra', path: '/srv/extra', encrypt: true }, ['block input.encrypt']],
  ['many', { runs: [{ runbook: 'backup-prune', input: { ...prune, vmid: 101 } }] }, ['block input.runs.0.input.vmid']],
])('%s with %j reports %j', async (runbook, input, expected) => {
  const plan = await world.plan(runbook, input)
  expect(ignored(plan), JSON.stringify(plan.checks)).toEqual(expected)
  expect(plan.blocked).toBe(expected.some((check) => check.startsWith('block')))
})

test('a prune with `vmid` cannot be started or exported, not even with the input that its plan returns', async () => {
  const request = { runbook: 'backup-prune', input: { ...prune, vmid: 101 } }
  const plan = await world.plan(request.runbook, request.input)
  expect(plan).toMatchObject({ blocked: true, steps: [] })
  const body = { ...request, hash: plan.hash, confirm: 'nas', key: pressKey() }
  const refusal = { code: 'run-blocked', message: expect.stringMatching(/input\.vmid.*vmids/) }
  expect(await world.root.refusal('startRun', { params, body })).toMatchObject(refusal)
  expect(await world.root.refusal('exportRun', { params, body: { ...request, form: 'shell' } })).toMatchObject(refusal)
  expect(await world.root.refusal('startRun', { params, body: { ...body, input: plan.input } })).toMatchObject({
    code: 'run-plan-changed',
  })
})

test('a start with `plan` instead of `planned` is refused', async () => {
  const started = world.start('guest-power', { vmid: 101, action: 'stop' }, { plan: { from: 1, until: 2 } })
  await expect(started).rejects.toThrow(/run-blocked.*“plan”.*“planned”/)
})

test('a client that adds harmless fields and sends the whole plan back can still start', async () => {
  const input = { vmid: 110, name: 'before', node: 'birch' }
  const plan = await world.plan('guest-snapshot', input)
  expect(ignored(plan)).toEqual(['warning input.node'])
  expect(await world.run('guest-snapshot', input, { ...plan, confirm: undefined, plan })).toMatchObject({
    state: 'succeeded',
  })
})

test('a schedule with an unknown exclusion is not saved', async () => {
  const action = { kind: 'shutdown', guests: { all: true }, exclude: [101] } as const
  const body = { action, recurrence: { cron: '0 1 * * *', timeZone: 'UTC' }, key: 'a'.repeat(20) }
  const plan = await world.root.call('planSchedule', { params, body })
  expect(ignored(plan)).toEqual(['block action.exclude'])
  const refusal = await world.root.refusal('saveSchedule', { params, body: { ...body, hash: plan.hash } })
  expect(refusal.code).toBe('run-blocked')
})
