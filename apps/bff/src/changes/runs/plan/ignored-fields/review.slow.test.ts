import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, params, pressKey, type RunWorld } from '../../testing/world.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('home-lab')))
afterAll(() => world.end())

const job = { storage: 'nas', time: '04:10' }
const reasonOf = async (...call: Parameters<RunWorld['root']['refusal']>) => (await world.root.refusal(...call)).reason
const unknown = (name: string, nearest: string) => ({ key: 'field-unknown', params: { name, nearest } })

test.each([
  [
    'backup-prune',
    { storage: 'nas', node: 'alder', 'keep-last': 2, 'keep-daily': 0, 'keep-weekly': 0, vmids: [101] },
    [],
  ],
  ['backup-job-create', { ...job, which: 'some', vmids: [101] }, []],
  ['guest-disk-add', { vmid: 101, storage: 'local-lvm', gib: 1, path: '/data' }, ['warning ignored-field:input.path']],
])('%s with %j reports %j', async (runbook, input, expected) => {
  const { checks, blocked } = await world.plan(runbook, input)
  expect(checks.flatMap(({ id, level }) => (id.startsWith('ignored-field:') ? `${level} ${id}` : []))).toEqual(expected)
  expect(blocked).toBe(false)
})

test.each([
  ['backup-job-create', { ...job, vmids: [101] }, 'vmids'],
  ['backup-job-create', { ...job, retention: 'storage', 'keep-daily': 30 }, 'keep-daily'],
  ['storage-add', { type: 'dir', storage: 'extra', path: '/srv/extra', encrypt: true }, 'encrypt'],
  ['many', { runs: [{ runbook: 'backup-job-create', input: { ...job, vmids: [101] } }] }, 'runs.0.input.vmids'],
])('%s with %j is refused, because it would ignore %s', async (runbook, input, name) => {
  const reason = await reasonOf('planRun', { params, body: { runbook, input } })
  expect(reason).toEqual({ key: 'field-without-effect', params: { name } })
})

test('an unknown field is refused in an input, beside it, in a schedule and in a query', async () => {
  const stop = { runbook: 'guest-power', input: { vmid: 101, action: 'stop' } }
  const start = { ...stop, hash: (await world.plan(stop.runbook, stop.input)).hash, key: pressKey() }
  const misspelt = { ...start, input: { ...stop.input, Action: 'start' } }
  expect(await reasonOf('startRun', { params, body: misspelt })).toEqual(unknown('Action', 'action'))
  const early = { ...start, plan: { from: 1, until: 2 } }
  expect(await reasonOf('startRun', { params, body: early })).toEqual(unknown('plan', 'planned'))

  const action = Object({ kind: 'snapshot', guests: { all: true }, keepCount: 3, keepDays: null })
  const body = { action, recurrence: { cron: '0 1 * * *', timeZone: 'UTC' }, key: pressKey() }
  expect(await reasonOf('planSchedule', { params, body })).toEqual(unknown('action.keepCount', 'keep-last'))

  const { text } = await world.root.get(`/api/clusters/${params.cluster}/changes?day=7`)
  expect(JSON.parse(text).reason).toMatchObject(unknown('day', 'days'))
})

test('a route without parameters refuses any, so that no script relies on a filter that does nothing', async () => {
  expect(await world.root.get('/api/clusters/cluster/guests?node=nope')).toMatchObject({
    status: 400,
    text: expect.stringContaining('field-unexpected'),
  })
})
