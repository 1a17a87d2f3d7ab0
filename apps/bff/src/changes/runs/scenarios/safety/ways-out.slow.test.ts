import type { RunPlan } from '@steward/contracts'
import { afterEach, assert, expect, test } from 'vitest'
import { eventually } from '../../../../testing/steward.ts'
import { openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, nas, thin, waitForProblem } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())

/** Plans the same change with the steps that one of its checks offers. */
async function withOfferedSteps(runbook: string, input: object): Promise<RunPlan> {
  const { checks } = await world.plan(runbook, input)
  const way = checks.flatMap(({ waysOut = [] }) => waysOut).find(({ kind }) => kind === 'steps')
  assert(way && 'runbook' in way, JSON.stringify(checks))
  return world.plan(way.runbook, way.input)
}

async function succeed({ runbook, input, confirm, checks, blocked }: RunPlan): Promise<string[]> {
  expect(blocked, JSON.stringify(checks)).toBe(false)
  const run = await world.run(runbook, input, confirm === null ? {} : { confirm })
  expect(run.state, JSON.stringify([run.log, run.runs])).toBe('succeeded')
  return run.runs.map((child) => child.runbook)
}

const guestNow = async () => (await world.simulator.ask<{ guests: object[] }>('/world')).guests[0]
const openWithGuest = async (guest: object, storages: object[] = [thin, { ...thin, id: 'fast' }]) => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages,
    guests: [{ vmid: 101, name: 'web', node: 'pve', ...guest }],
  })
}

test('a running container is shut down for the move of its disk, and starts again', async () => {
  await openWithGuest({ type: 'lxc', config: { rootfs: 'local-lvm:vm-101-disk-0,size=1G' } })
  const move = { vmid: 101, disk: 'rootfs', storage: 'fast' }
  const plan = await withOfferedSteps('guest-disk-move', move)
  expect(plan.impact).toMatchObject({ downtime: 'restart', affected: [{ how: 'restarted', name: 'web' }] })
  expect(await succeed(plan)).toEqual(['guest-power', 'guest-disk-move', 'guest-power'])
  expect(await guestNow()).toMatchObject({ state: 'running', config: { rootfs: expect.stringMatching(/^fast:/) } })

  const again = await world.plan('prepared-change', { first: 'shutdown', runbook: 'guest-disk-move', input: move })
  expect(failedChecksOf(again)).toContain('block hardware.move-same')
})

test('a guest with a stale lock is unlocked and removed, but only with its typed name', async () => {
  await openWithGuest({ run: 'stopped', config: { scsi0: 'local-lvm:vm-101-disk-0,size=1G', lock: 'backup' } })
  const plan = await withOfferedSteps('guest-delete', { vmid: 101 })
  expect(plan).toMatchObject({ confirm: 'web', impact: { data: 'lost' } })
  await expect(world.start(plan.runbook, plan.input, { confirm: '2' })).rejects.toThrow(/to confirm/)
  const from = Math.floor(world.steward.clock.now() / 1000) + 600
  const later = { confirm: 'web', planned: { from, until: from + 600 } }
  await expect(world.start(plan.runbook, plan.input, later)).rejects.toThrow(/cannot be scheduled/)
  expect(await succeed(plan)).toEqual(['guest-clear-lock', 'guest-delete'])
  expect(await guestNow()).toBeUndefined()
})

test('a guest that has ignored the shutdown before its removal is not offered a start', async () => {
  await openWithGuest({ behaviour: 'ignores-acpi', config: { scsi0: 'local-lvm:vm-101-disk-0,size=1G' } })
  const { runbook, input } = await withOfferedSteps('guest-delete', { vmid: 101 })
  const run = await world.run(runbook, input, { confirm: 'web' })
  expect(run.runs).toMatchObject([{ state: 'failed' }])
  expect(run.next.map((next) => next.input)).not.toContainEqual({ vmid: 101, action: 'start' })
})

test('only the newer snapshots are deleted for a rollback', async () => {
  const names = ['one', 'two', 'three', 'four']
  const snapshots = names.map((name, at) => ({ name, age: 9000 - at * 1000, ...(at > 0 && { parent: names[at - 1] }) }))
  const chained = { ...nas, config: { 'snapshot-as-volume-chain': 1 } }
  await openWithGuest({ run: 'stopped', snapshots, config: { scsi0: 'nas:101/vm-101-disk-0.qcow2,size=1G' } }, [
    chained,
  ])
  const plan = await withOfferedSteps('guest-rollback', { vmid: 101, name: 'two' })
  expect(plan).toMatchObject({ confirm: 'web', impact: { says: { params: { names: 'four, three' } } } })
  await succeed(plan)
  expect(await guestNow()).toMatchObject({ snapshots: ['one', 'two'] })
})

async function openWithHa(connected: boolean, rules: object[] = []) {
  world = await openWorldOf({
    cluster: { name: 'lab', qdevice: { host: '10.0.0.9', connected } },
    nodes: [{ name: 'pve1', updates: [{ Package: 'vim', OldVersion: '9.0', Version: '9.1' }] }, { name: 'pve2' }],
    storages: [nas],
    guests: [{ vmid: 101, name: 'web', node: 'pve1', config: { scsi0: 'nas:101/vm-101-disk-0.raw,size=1G' } }],
    ha: { resources: [{ sid: 'vm:101' }], rules },
  })
  if (!connected) await waitForProblem(world, 'qdevice-disconnected')
}

test('a guest leaves the HA rule that would undo its migration', async () => {
  await openWithHa(true, [{ rule: 'home', type: 'node-affinity', resources: 'vm:101', nodes: 'pve1' }])
  const plan = await withOfferedSteps('guest-migrate', { vmid: 101, target: 'pve2' })
  expect(failedChecksOf(plan)).not.toContain('warning migrate.ha-moves-back')
  expect(await succeed(plan)).toEqual(['ha-rule-edit', 'guest-migrate'])
  await world.simulator.ask('/time/advance', { seconds: 60 })
  expect(await guestNow()).toMatchObject({ node: 'pve2', state: 'running' })
})

test('maintenance does not promise to move a guest that a strict HA rule keeps', async () => {
  await openWithHa(true, [{ rule: 'home', type: 'node-affinity', resources: 'vm:101', nodes: 'pve1', strict: 1 }])
  const plan = await world.plan('node-maintenance', { node: 'pve1', on: true })
  expect(failedChecksOf(plan)).toEqual(expect.arrayContaining(['warning empty.stays', 'warning empty.ha-rule']))
  expect(plan.checks.map(({ says }) => says.key)).not.toContain('maintenance.moves')
  // A parameter named `rule` would be translated as one of Steward's rules.
  expect(plan.checks.find(({ id }) => id === '101/stays')?.says.params).toEqual({ haRule: 'home' })
  const update = await world.plan('node-update', { node: 'pve1', runningGuests: 'migrate' })
  const paths = update.steps.flatMap(({ act }) => (act.kind === 'pve' ? act.path : []))
  expect(paths).toContain('/nodes/pve1/qemu/101/status/shutdown')
  expect(paths).not.toContain('/nodes/pve1/qemu/101/migrate')
})

test('HA is disarmed for a reboot that loses quorum, and armed again', async () => {
  await openWithHa(false)
  const plan = await withOfferedSteps('node-power', { node: 'pve2', command: 'reboot' })
  expect(plan.confirm).toBe('pve2')
  expect(plan.steps[0]?.act).toMatchObject({ parameters: { 'resource-mode': 'ignore' } })
  const withGuest = { node: 'pve1', command: 'reboot' }
  const prepared = await world.plan('prepared-change', { first: 'disarm-ha', runbook: 'node-power', input: withGuest })
  expect(failedChecksOf(prepared)).toContain('block prepared.ha-guests')
  expect(await succeed(plan)).toEqual(['ha-disarm', 'node-power', 'ha-arm'])

  await world.run('ha-disarm', { mode: 'freeze' })
  expect(failedChecksOf(await world.plan('node-power', withGuest))).toContain('block safety.ha-kills')
})

test('disarming HA is not offered for a node with HA guests', async () => {
  await openWithHa(false)
  const { checks } = await world.plan('node-power', { node: 'pve1', command: 'reboot' })
  expect(checks.flatMap(({ waysOut = [] }) => waysOut)).toMatchObject([
    { page: 'quorum' },
    { kind: 'form', runbook: 'guest-migrate', input: { vmid: 101 } },
  ])
})

test('while HA ignores its guests, no plan takes their node down, even after their shutdown', async () => {
  await openWithHa(true)
  await world.run('ha-disarm', { mode: 'ignore' })
  expect(await world.run('guest-power', { vmid: 101, action: 'shutdown' })).toMatchObject({ state: 'succeeded' })
  for (const [runbook, input] of [
    ['node-power', { node: 'pve1', command: 'reboot' }],
    ['node-update', { node: 'pve1' }],
    ['cluster-update', {}],
  ] as const) {
    const plan = await world.plan(runbook, input)
    expect(plan.blocked, runbook).toBe(true)
    expect(
      plan.checks.map(({ says }) => says.key),
      runbook,
    ).toContain('safety.ha-hangs')
  }
})

test('after a shutdown, HA is armed again once the node is back', async () => {
  await openWithHa(false)
  await succeed(await withOfferedSteps('node-power', { node: 'pve2', command: 'shutdown' }))
  const arming = (wanted: string) =>
    eventually(async () => {
      world.steward.clock.jump(10)
      const runs = await world.root.call('listRuns', { params })
      return runs.find(({ runbook, state, pausedFor }) => runbook === 'ha-arm' && (pausedFor ?? state) === wanted)
    }, wanted)
  await arming('busy')
  await world.simulator.event('node-power-on', { node: 'pve2' })
  expect(await arming('succeeded')).toBeDefined()
})
