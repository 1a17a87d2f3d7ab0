import { afterEach, describe, expect, test } from 'vitest'
import { eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

let world: RunWorld
afterEach(() => world.end())

const stateOf = async (vmid: number) => (await guestsOf(world.root, cluster)).find((row) => row.vmid === vmid)?.state

describe('a shutdown that hangs', () => {
  test('is replaced by a stop, and the guest is proved to be off, in one call', async () => {
    world = await openWorld('hung-shutdown')
    const run = await world.run('guest-rescue', { vmid: 101, after: 'off' })
    expect(run.steps.map(({ id, state }) => `${id} ${state}`)).toEqual([
      'look-again done',
      'overrule done',
      'stays-off done',
    ])
    expect(run).toMatchObject({ state: 'succeeded', impact: { data: 'unsaved-work' } })
    expect(run.next).toMatchObject([{ runbook: 'guest-power', input: { action: 'start' } }, { runbook: 'guest-agent' }])
  })

  test('is ended first if it is a restart, because PVE replaces only shutdowns', async () => {
    world = await openWorld('hung-shutdown')
    const run = await world.run('guest-rescue', { vmid: 102, after: 'start' })
    expect(run.steps.map((step) => step.id)).toEqual(['look-again', 'end-task', 'stop', 'stays-off', 'start', 'agent'])
    expect(run.state).toBe('succeeded')
    // The guest's agent is dead, which is shown but does not prevent the stop.
    expect(run.steps.at(-1)).toMatchObject({ state: 'done', problem: { key: 'rescue.agent-silent' } })
  })

  test('can be replaced for a container, too', async () => {
    world = await openWorld('hung-shutdown')
    expect((await world.run('guest-rescue', { vmid: 104, after: 'off' })).state).toBe('succeeded')
  })

  test('needs Sys.Modify on the node if another user started it, and the plan shows the command that grants it', async () => {
    world = await openWorld('hung-shutdown')
    const other = world.steward.browser()
    await other.signIn(cluster, 'auditor@pve')
    const plan = await world.plan('guest-rescue', { vmid: 101, after: 'off' }, other)
    expect(plan.missing.map((need) => need.privilege)).toEqual(['VM.PowerMgmt', 'Sys.Modify'])
    expect(plan.blocked).toBe(true)
  })

  test('is not replaced if there is none', async () => {
    world = await openWorld('hung-shutdown')
    const plan = await world.plan('guest-rescue', { vmid: 105, after: 'off' })
    expect(plan).toMatchObject({ blocked: true, steps: [] })
  })

  test('is called hanging only after a while; before that, a second request is refused', async () => {
    world = await openWorld('hung-shutdown')
    const hanging = await world.plan('guest-power', { vmid: 101, action: 'reboot' })
    expect(hanging.checks.find(({ id }) => id === 'task')).toMatchObject({
      level: 'block',
      says: { key: 'power.shutdown-waits' },
      instead: { runbook: 'guest-rescue', input: { vmid: 101, after: 'start' } },
    })
    await world.simulator.event('guest-set', { vmid: 105, behaviour: 'ignores-acpi', agent: 'dead' })
    const { id } = await world.start('guest-power', { vmid: 105, action: 'reboot' })
    await eventually(async () => (await world.read(id)).steps[0]?.upid, 'the reboot to wait')
    const early = (await world.plan('guest-power', { vmid: 105, action: 'reboot' })).checks.find(
      ({ id: of }) => of === 'task',
    )
    expect(early).toMatchObject({ level: 'block', says: { key: 'power.reboot-began' } })
    expect(early).not.toHaveProperty('instead')
    const forced = await world.plan('guest-power', { vmid: 105, action: 'stop' })
    expect(forced.checks).toContainEqual(expect.objectContaining({ instead: expect.anything() }))
  })

  test('is ended if Steward itself started it', async () => {
    world = await openWorld('home-lab')
    const guest = (await guestsOf(world.root, cluster)).find((row) => row.kind === 'qemu' && row.state === 'running')
    const vmid = guest?.vmid ?? 0
    await world.simulator.event('guest-set', { vmid, behaviour: 'ignores-acpi', agent: 'dead' })
    const { id: shutdown } = await world.start('guest-power', { vmid, action: 'shutdown' })
    await eventually(async () => (await world.read(shutdown)).steps[0]?.upid, 'the shutdown to wait')
    const rescue = await world.run('guest-rescue', { vmid, after: 'off' })
    expect(rescue.state).toBe('succeeded')
    const ended = await world.read(shutdown)
    expect(ended).toMatchObject({
      state: 'cancelled',
      problem: { key: 'engine.overtaken', params: { id: rescue.id } },
      steps: [{ state: 'failed' }],
    })
    await eventually(async () => (await stateOf(vmid)) === 'stopped', 'the picture to show it')
  })
})

describe('a left-over lock', () => {
  test('is cleared after a second proof with a ticket of root, and the guest is free', async () => {
    world = await openWorld('stale-locks')
    const run = await world.run('guest-clear-lock', { vmid: 101 })
    expect(run).toMatchObject({ state: 'succeeded' })
    expect(run.steps[0]?.act).toMatchObject({
      method: 'PUT',
      parameters: { delete: 'lock', skiplock: '1' },
      asRoot: true,
    })
  })

  test('of a killed backup leaves the process of a guest that was off: it is stopped, not resumed', async () => {
    world = await openWorld('stale-locks')
    await world.simulator.event('guest-set', { vmid: 101, state: 'prelaunch' })
    const run = await world.run('guest-clear-lock', { vmid: 101 })
    expect(run.next).toMatchObject([{ runbook: 'guest-power', input: { action: 'stop' } }])
    const start = await world.plan('guest-power', { vmid: 101, action: 'start' })
    expect(start.checks.find(({ level }) => level === 'block')?.says.key).toBe('power.left-process')
    expect((await world.run('guest-power', { vmid: 101, action: 'stop' })).next).toMatchObject([
      { input: { action: 'start' } },
    ])
    expect((await world.run('guest-power', { vmid: 101, action: 'start' })).state).toBe('succeeded')
  })

  test('is refused while its backup is running, and the owner is named', async () => {
    world = await openWorld('stale-locks')
    const plan = await world.plan('guest-clear-lock', { vmid: 102 })
    expect(plan.blocked).toBe(true)
    expect(plan.checks.find((check) => check.id === 'owner')).toMatchObject({
      level: 'block',
      says: { key: 'lock.held', params: { type: 'vzdump' } },
    })
  })

  test.each([
    [103, 'half-made'],
    [106, 'lock'],
    [110, 'half-made'],
    [111, 'lock'],
  ])('of guest %i is refused by the check %s', async (vmid, check) => {
    world = await openWorld('stale-locks')
    const plan = await world.plan('guest-clear-lock', { vmid })
    expect(plan.checks.filter(({ level }) => level === 'block').map(({ id }) => id)).toContain(check)
  })

  test('of a container waits for a user to run a command, and continues when the lock is gone', async () => {
    world = await openWorld('stale-locks')
    const { id, plan } = await world.start('guest-clear-lock', { vmid: 108 })
    expect(plan.steps[0]?.act).toEqual({ kind: 'shell', node: 'attic', command: 'pct unlock 108', by: 'hand' })
    await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the run to wait for a person')
    await world.simulator.event('guest-set', { vmid: 108, lock: null })
    const run = await world.settled(id)
    expect(run).toMatchObject({ state: 'succeeded', steps: [{ id: 'clear', state: 'done' }] })
    // Waiting is logged once, not at each check.
    expect(run.log.filter((line) => line.text === 'paused-person')).toHaveLength(1)
  })

  test('asks other users to sign in as root, for this run only', async () => {
    world = await openWorld('stale-locks')
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const input = { vmid: 101 }
    const plan = await world.plan('guest-clear-lock', input, lena)
    expect(plan.needsRoot).toBe(true)
    const body = { runbook: 'guest-clear-lock', input, hash: plan.hash, key: pressKey() }
    const { id } = await lena.call('startRun', { params, body })
    await eventually(async () => (await world.read(id)).pausedFor === 'root-sign-in', 'the run to ask for root')
    const run = { ...params, run: String(id) }
    const wrong = await lena.refusal('signInForRun', { params: run, body: { password: 'wrong' } })
    expect(wrong.code).toBe('sign-in-refused')
    expect((await world.root.refusal('signInForRun', { params: run, body: { password: 'steward-demo' } })).code).toBe(
      'run-decision-late',
    )
    await lena.call('signInForRun', { params: run, body: { password: 'steward-demo' } })
    expect((await world.settled(id)).state).toBe('succeeded')
    expect(world.steward.log()).not.toContain('steward-demo')
  })
})

test('root signs in once before the start, for a batch and all its child runs', async () => {
  world = await openWorld('stale-locks')
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  const locked = [101, 107]
  const wanted = {
    runbook: 'many',
    input: { runs: locked.map((vmid) => ({ runbook: 'guest-clear-lock', input: { vmid } })) },
  }
  const plan = await world.plan(wanted.runbook, wanted.input, lena)
  expect(plan, JSON.stringify(plan)).toMatchObject({ needsRoot: true, blocked: false })
  expect(plan.steps).toHaveLength(locked.length)
  const body = { ...wanted, hash: plan.hash, confirm: plan.confirm ?? undefined }
  const wrong = { ...body, key: pressKey(), root: { password: 'not it' } }
  expect((await lena.refusal('startRun', { params, body: wrong })).code).toBe('sign-in-refused')
  const right = { ...body, key: pressKey(), root: { password: 'steward-demo' } }
  const { id } = await lena.call('startRun', { params, body: right })
  const run = await world.settled(id)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded', children: { total: 2, failed: 0 } })
  const logs = await Promise.all(run.runs.map(async (child) => (await world.read(child.id)).log))
  expect(JSON.stringify(logs)).not.toContain('paused-root-sign-in')
})
