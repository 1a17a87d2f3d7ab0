import { afterEach, describe, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../../../../testing/steward.ts'
import { fire, saveHourly } from '../../../schedules/testing.ts'
import { cluster, openWorldOf, params, pressKey, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, nas, waitForProblem, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

describe('a thin pool whose metadata is full', () => {
  const snapshot = { runbook: 'guest-snapshot', input: { vmid: 101, name: 'before' } }
  async function full() {
    await open({
      nodes: [
        {
          name: 'pve',
          thinPools: [
            { lv: 'data', vg: 'pve', size: thin.total, used: thin.used, metadataSize: 1e8, metadataUsed: 97e6 },
          ],
        },
      ],
      storages: [{ ...thin, config: { thinpool: 'data', vgname: 'pve' } }, nas],
      guests: [{ vmid: 101, name: 'web', node: 'pve', config: { scsi0: 'local-lvm:vm-101-disk-0,size=32G' } }],
    })
    // The problem must not arrive between a plan and its start.
    await waitForProblem(world, 'thin-pool-metadata-filling')
  }

  test('blocks every change that takes space there, but not those that free it', async () => {
    await full()
    const taking: [string, object][] = [
      ['guest-snapshot', snapshot.input],
      ['guest-disk-add', { vmid: 101, storage: 'local-lvm', gib: 1 }],
      ['guest-disk-grow', { vmid: 101, disk: 'scsi0', gib: 33 }],
      ['guest-clones', { vmid: 101, name: 'copy' }],
      ['save-point', { label: 'now', vmids: [101] }],
    ]
    for (const [runbook, input] of taking) {
      const plan = await world.plan(runbook, input)
      expect([plan.blocked, failedChecksOf(plan).join()], runbook).toEqual([
        true,
        expect.stringContaining('metadata-full'),
      ])
    }
    expect(await world.root.refusal('exportRun', { params, body: { ...snapshot, form: 'shell' } })).toMatchObject({
      code: 'run-blocked',
    })
    const reboot = await world.plan('guest-power', { vmid: 101, action: 'reboot' })
    expect(reboot.checks.filter(({ problem }) => problem)).toMatchObject([
      { level: 'warning', advisory: true, problem: { rule: 'thin-pool-metadata-filling' } },
    ])
    expect(failedChecksOf(await world.plan('guest-disk-move', { vmid: 101, disk: 'scsi0', storage: 'nas' }))).toEqual(
      [],
    )
  })

  test('is named in the plan of a snapshot schedule, and in its result', async () => {
    await full()
    const { id, plan } = await saveHourly(
      world,
      { kind: 'snapshot', guests: { vmids: [101] }, 'keep-last': 2, keepDays: null },
      { inMinutes: 2 },
    )
    const rule = 'thin-pool-metadata-filling'
    expect(plan.checks.map(({ problem }) => problem?.rule)).toContain(rule)
    expect(await fire(world, id)).toMatchObject({ state: 'failed', says: { key: 'safety.problem', params: { rule } } })
  })

  test('blocks a user who may not read the pool, also while the problem is snoozed or ignored', async () => {
    await full()
    const args = { path: '/vms/101', users: 'nobody@pve', roles: 'PVEVMAdmin' }
    await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
    const user = world.steward.browser()
    await user.signIn(cluster, args.users)
    const { id, rule } = await waitForProblem(world, 'thin-pool-metadata-filling')
    const blocks = async () => {
      const plan = await world.plan(snapshot.runbook, snapshot.input, user)
      expect(plan.mayOverride).toBeUndefined()
      return failedChecksOf(plan)
    }
    await world.root.call('snoozeFinding', { params, body: { id, until: 4_000_000_000, reason: 'later' } })
    expect(await blocks()).toEqual(['block safety.problem-hidden'])
    await world.root.call('changeRules', { params, body: { ignores: [`${rule}=node/pve*`] } })
    expect(await blocks()).toEqual(['block safety.problem-hidden'])
    expect(await user.refusal('planRun', { params, body: { ...snapshot, override: [id] } })).toMatchObject({
      code: 'forbidden',
    })
  })

  test('can be overridden for one change, now and with the typed name, and the audit log says so', async () => {
    await full()
    const { mayOverride: override = [] } = await world.plan(snapshot.runbook, snapshot.input)
    const plan = await world.root.call('planRun', { params, body: { ...snapshot, override } })
    expect(plan).toMatchObject({ blocked: false, confirm: 'web' })
    expect(checkOf(plan, 'savepoint.metadata-full')).toMatchObject({ level: 'warning', overridden: true })
    const start = (more: object) => ({
      params,
      body: { ...snapshot, override, hash: plan.hash, key: pressKey(), ...more },
    })
    const now = Math.floor(world.steward.clock.now() / 1000)
    const planned = { from: now + 60, until: now + 600 }
    expect(await world.root.refusal('startRun', start({}))).toMatchObject({ code: 'run-not-confirmed' })
    expect(await world.root.refusal('startRun', start({ confirm: 'web', planned }))).toMatchObject({
      code: 'bad-input',
    })
    const { id } = await world.root.call('startRun', start({ confirm: 'web' }))
    expect((await world.settled(id)).state).toBe('succeeded')
    await eventually(
      async () => /override: metadata-local-lvm:pve/.test((await world.root.get('/api/audit')).text),
      'the audit log',
    )
    expect((await world.plan(snapshot.runbook, { vmid: 101, name: 'again' })).blocked).toBe(true)
  })

  test('can be overridden for a save point that would leave out every guest', async () => {
    await full()
    const point = { runbook: 'save-point', input: { label: 'before', vmids: [101], keepDays: 1, keepHours: 5 } }
    const { blocked, mayOverride: override = [] } = await world.plan(point.runbook, point.input)
    expect([blocked, override.length]).toEqual([true, 1])
    const plan = await world.root.call('planRun', { params, body: { ...point, override } })
    expect(checkOf(plan, 'savepoint.metadata-full')).toMatchObject({ level: 'warning', overridden: true })
    const body = {
      ...point,
      input: plan.input,
      override,
      hash: plan.hash,
      key: pressKey(),
      confirm: plan.confirm ?? '',
    }
    const { id } = await world.root.call('startRun', { params, body })
    const run = await world.settled(id)
    expect(run.state, JSON.stringify(run)).toBe('succeeded')
    const [made] = await world.root.call('listSavePoints', { params })
    expect((made?.until ?? 0) - (made?.at ?? 0)).toBe(29 * 3600)
  })
})

test('an older machine gets no disk on LVM with volume chains, from which it would not start', async () => {
  const chain = { ...thin, id: 'chain', type: 'lvm', config: { 'snapshot-as-volume-chain': 1 } }
  const config = { machine: 'pc-q35-9.2+pve1', scsi0: 'local-lvm:vm-101-disk-0,size=8G' }
  await open({ nodes: [{ name: 'pve' }], storages: [thin, chain], guests: [{ vmid: 101, node: 'pve', config }] })
  const add = await world.plan('guest-disk-add', { vmid: 101, storage: 'chain', gib: 4 })
  const move = await world.plan('guest-disk-move', { vmid: 101, storage: 'chain', disk: 'scsi0' })
  expect([add, move].map(failedChecksOf)).toEqual([['block safety.machine-too-old'], ['block safety.machine-too-old']])
})

test('a clone needs space for its cloud-init drive, which may be on another storage', async () => {
  const config = {
    template: 1,
    scsi0: 'local-lvm:base-101-disk-0,size=8G',
    ide2: 'nas:101/vm-101-cloudinit.qcow2,media=cdrom',
  }
  const guests = [{ vmid: 101, node: 'pve', run: 'stopped', config }]
  await open({ nodes: [{ name: 'pve' }], storages: [thin, { ...nas, used: nas.total }], guests })
  expect(failedChecksOf(await world.plan('template-test', { vmid: 101 }))).toContain('block clone.storage-full')
})

test('the backup of a template is not restored with a start', async () => {
  const name = 'backup/vzdump-qemu-101-2026_01_01-02_00_00.vma.zst'
  const volumes = [{ name, content: 'backup', format: 'vma.zst', size: 1e9, vmid: 101 }]
  const config = { template: 1, scsi0: 'local-lvm:base-101-disk-0,size=8G' }
  const guests = [{ vmid: 101, node: 'pve', run: 'stopped', config }]
  await open({ nodes: [{ name: 'pve' }], storages: [thin, { ...nas, volumes }], guests })
  const restore = (start: boolean) =>
    world.plan('backup-restore', { from: 'pve', target: 'pve', archive: `nas:${name}`, start })
  expect(failedChecksOf(await restore(true))).toContain('block restore.template-start')
  expect((await restore(false)).blocked).toBe(false)
})
