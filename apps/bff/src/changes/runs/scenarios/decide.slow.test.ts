import { newStepRecord, type RunRecord } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { openDatabase } from '../../../data/store/database.ts'
import { runStore } from '../../../data/store/tables/runs.ts'
import { eventually, guestsOf, pauseWhen, passTime, testClock } from '../../../testing/steward.ts'
import { createRootTickets } from '../execute/root-tickets.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeEach(async () => {
  world = await openWorld('home-lab')
})
afterEach(() => world.end())

const runningGuest = async (): Promise<number> => {
  const guest = (await guestsOf(world.root, cluster)).find((row) => row.kind === 'qemu' && row.state === 'running')
  if (!guest) throw new Error('no guest is running')
  return guest.vmid
}

const at = (id: number) => ({ ...params, run: String(id) })
const decide = (id: number, what: 'retry' | 'take-over' | 'give-up' | 'cancel', browser = world.root) =>
  browser.call('decideRun', { params: at(id), body: { what } })

const stopsOf = async (vmid: number): Promise<number> => {
  const { tasks } = await world.simulator.ask<{ tasks: { type: string; id: string }[] }>('/world')
  return tasks.filter((task) => task.type === 'qmstop' && task.id === String(vmid)).length
}

/** A run whose only write has no known result, as left by a process that ended. */
async function leaveInDoubt(vmid: number, more: Partial<RunRecord> = {}): Promise<number> {
  const { plan, id } = await world.start('guest-power', { vmid, action: 'start' })
  await world.settled(id)
  const database = await openDatabase(world.steward.dataDir)
  try {
    const store = runStore(database)
    const facts = (await store.find(cluster, id))?.record.facts ?? null
    const created = await store.create({
      record: {
        cluster,
        runbook: 'guest-power',
        input: { vmid, action: 'stop' },
        facts,
        user: 'root@pam',
        actor: { kind: 'user' },
        readingsVersion: 1,
        elsewhere: {},
        viaSsh: [],
        address: '127.0.0.1',
        key: pressKey(),
        state: 'needs-attention',
        pausedFor: null,
        problem: { key: 'engine.doubt' },
        cancelling: false,
        undoing: false,
        startedAt: 1,
        endedAt: null,
        parent: null,
        steps: [{ ...newStepRecord('stop'), state: 'failed', tries: 2 }],
        ...more,
      },
      plan,
    })
    await store.note(created.id, 1, 'root@pam', { step: null, kind: 'call', text: 'POST /nodes/x/qemu/1/status/stop' })
    await store.note(created.id, 1, 'root@pam', { step: null, kind: 'answer', text: '– no answer' })
    return created.id
  } finally {
    await database.destroy()
  }
}

test('taking over a run that waits for a user sends nothing', async () => {
  const vmid = await runningGuest()
  const id = await leaveInDoubt(vmid)
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  await decide(id, 'take-over', lena)
  // The executor looks at waiting runs every few seconds.
  for (let round = 0; round < 3; round += 1) await passTime(world, 10)
  expect(await world.read(id)).toMatchObject({ state: 'needs-attention', user: 'lena@pve' })
  expect(await stopsOf(vmid)).toBe(0)
  // The same run does send the stop once the user asks for it, so the executor was able to.
  await decide(id, 'retry', lena)
  await world.settled(id)
  expect(await stopsOf(vmid)).toBe(1)
})

test('a run that waits for a user blocks no other, and continues only when the guest is free', async () => {
  const vmid = await runningGuest()
  const id = await leaveInDoubt(vmid)
  const plan = await world.plan('guest-power', { vmid, action: 'stop' })
  expect(plan.busyWith).toBeNull()
  await world.simulator.event('guest-set', { vmid, behaviour: 'ignores-acpi', agent: 'dead' })
  const { id: other } = await world.start('guest-power', { vmid, action: 'shutdown' })
  await eventually(async () => (await world.read(other)).steps[0]?.upid, 'the shutdown to wait')
  expect((await world.root.refusal('decideRun', { params: at(id), body: { what: 'retry' } })).code).toBe('run-busy')
  // A forced stop replaces both: the run that hangs, and the one that waits for a decision about it.
  expect((await world.run('guest-rescue', { vmid, after: 'off' })).state).toBe('succeeded')
  expect([(await world.read(id)).state, (await world.read(other)).state]).toEqual(['cancelled', 'cancelled'])
})

test("a read-only user cannot decide about others' runs, and PVE is asked at that moment", async () => {
  const vmid = await runningGuest()
  const id = await leaveInDoubt(vmid)
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const { may } = await auditor.call('readRun', { params: at(id) })
  expect(Object.values(may)).toEqual(Object.values(may).map(() => false))
  for (const what of ['take-over', 'give-up', 'cancel'] as const)
    expect((await auditor.refusal('decideRun', { params: at(id), body: { what } })).code).toBe('run-decision-late')

  // PVE already knows permissions that were just withdrawn, and Steward does not.
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  expect((await lena.call('readRun', { params: at(id) })).may.takeOver).toBe(true)
  await world.simulator.event('acl-clear', { user: 'lena@pve' })
  expect((await lena.refusal('decideRun', { params: at(id), body: { what: 'take-over' } })).code).toBe('forbidden')
  expect((await world.read(id)).user).toBe('root@pam')
})

test('a retry from two windows at once is sent only once', async () => {
  const vmid = await runningGuest()
  const id = await leaveInDoubt(vmid)
  const both = await Promise.allSettled([decide(id, 'retry'), decide(id, 'retry')])
  expect(both.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
  expect((await world.settled(id)).state).toBe('succeeded')
  expect(await stopsOf(vmid)).toBe(1)
})

test('a run that is given up keeps its calls in the audit log, and its guest is free', async () => {
  const vmid = await runningGuest()
  const id = await leaveInDoubt(vmid)
  await decide(id, 'give-up')
  const audit = (await world.root.call('listAudit')).find((row) => row.detail.startsWith(`R-${id} `))
  expect(audit).toMatchObject({
    action: 'run-guest-power',
    outcome: 'refused',
    calls: [{ method: 'POST' }],
    run: { id },
  })
  expect((await world.run('guest-power', { vmid, action: 'stop' })).state).toBe('succeeded')
})

test('cancelling a batch lets the child run that has begun finish, and starts no other', async () => {
  const vmids = (await guestsOf(world.root, cluster))
    .filter((row) => row.kind === 'qemu' && row.state === 'running' && row.lock === null && row.ha === null)
    .slice(0, 2)
    .map(({ vmid }) => vmid)
  expect(vmids).toHaveLength(2)
  const runs = vmids.map((vmid, stage) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' }, stage }))
  const { id } = await world.start('many', { runs })
  await pauseWhen(async () => {
    const [child] = (await world.read(id)).runs
    return child && (await world.read(child.id)).steps[0]?.upid
  }, 'the first stop')
  await decide(id, 'cancel')
  expect(await world.settled(id)).toMatchObject({ state: 'cancelled', runs: [{ state: 'succeeded' }] })
})

test('a batch can be cancelled while changes are paused', async () => {
  const running = (await guestsOf(world.root, cluster)).filter(
    (row) => row.kind === 'qemu' && row.state === 'running' && row.lock === null && row.ha === null,
  )
  const runs = running.slice(0, 2).map(({ vmid }) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } }))
  const plan = await world.plan('many', { runs })
  const body = {
    runbook: 'many',
    input: { runs },
    hash: plan.hash,
    key: pressKey(),
    confirm: plan.confirm ?? undefined,
  }
  const started = world.root.call('startRun', { params, body })
  const { id } = await started
  await world.root.call('changeFreeze', { params, body: { frozen: true, reason: 'wait' } })
  await decide(id, 'cancel')
  const run = await world.settled(id)
  expect(run.state).toBe('cancelled')
  expect(run.runs.filter(({ endedAt }) => endedAt === null)).toEqual([])
  await eventually(
    async () => (await world.root.call('listAudit')).find((row) => row.action === 'run-many'),
    'the audit row of the run of many',
  )
})

test('a repeated request gets the same answer while changes are paused', async () => {
  const vmid = await runningGuest()
  const wanted = { runbook: 'guest-power', input: { vmid, action: 'stop' } }
  const plan = await world.plan(wanted.runbook, wanted.input)
  const body = { ...wanted, hash: plan.hash, key: pressKey() }
  const { id } = await world.root.call('startRun', { params, body })
  await world.root.call('changeFreeze', { params, body: { frozen: true } })
  expect(await world.root.call('startRun', { params, body })).toEqual({ id })
})

test('a hidden guest looks like one that does not exist', async () => {
  const mia = world.steward.browser()
  await mia.signIn(cluster, 'mia@pve')
  const seen = new Set((await guestsOf(mia, cluster)).map((row) => row.vmid))
  const hidden = (await guestsOf(world.root, cluster)).find((row) => !seen.has(row.vmid))
  if (!hidden) throw new Error('mia sees every guest')
  const planOf = async (vmid: number) => {
    const {
      title: _title,
      hash: _hash,
      subject: _subject,
      missing: _missing,
      input: _input,
      ...plan
    } = await world.plan('guest-power', { vmid, action: 'stop' }, mia)
    return plan
  }
  expect(await planOf(hidden.vmid)).toEqual(await planOf(987_654))
})

test('root’s password cannot be guessed through a run', async () => {
  const codes = new Set<string>()
  for (let guess = 0; guess < 14; guess += 1)
    codes.add((await world.root.refusal('signInForRun', { params: at(1), body: { password: `guess${guess}` } })).code)
  expect(codes).toContain('too-many-requests')
})

test('root’s ticket is valid only for its run, its giver, and two hours', () => {
  const clock = testClock()
  const roots = createRootTickets(clock)
  const auth = { kind: 'ticket', ticket: 'PVE:root@pam:x', csrf: 'y' } as Parameters<typeof roots.put>[2]
  roots.put(1, 'lena@pve', auth)
  expect(roots.of(1, 'lena@pve')).toBe(auth)
  expect(roots.of(1, 'mia@pve')).toBeNull()
  expect(roots.of(2, 'lena@pve')).toBeNull()
  clock.jump(2 * 60 * 60)
  expect(roots.of(1, 'lena@pve')).toBeNull()
})
