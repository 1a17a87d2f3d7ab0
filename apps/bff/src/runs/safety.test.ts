import type { RunPlan } from '@steward/contracts'
import { createApi, createTransport } from '@steward/pve-client'
import { afterEach, describe, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../testing/steward.ts'
import { cluster, openWorldOf, params, pressKey, type RunWorld } from './testing.ts'

const gib = 1024 ** 3
const thin = { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 400 * gib, used: 100 * gib }
const nas = { id: 'nas', type: 'nfs', content: 'images,rootdir,backup,iso', total: 900 * gib, used: 100 * gib }
const kernel = [{ Package: 'proxmox-kernel-7.0.20-1-pve-signed', Version: '7.0.20-1' }]

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

const concerns = ({ checks }: RunPlan) =>
  checks.flatMap(({ level, says }) => (level === 'ok' ? [] : [`${level} ${says.key}`]))
const checkOf = ({ checks }: RunPlan, key: string) => checks.find(({ says }) => says.key === key)
const problem = (rule: string) =>
  eventually(async () => {
    world.steward.clock.jump(10)
    const { rows } = await world.root.call('listFindings', { params })
    return rows.find((row) => row.rule === rule && row.state === 'open')
  }, rule)

describe('a backup that failed verification', () => {
  const archive = 'pbs:backup/vm/101/2026-12-25T02:00:00Z'
  const backup = (name: string, age: number, state: string) => ({
    name,
    age,
    content: 'backup',
    format: 'pbs-vm',
    size: gib,
    vmid: 101,
    verification: { state, upid: 'UPID:pbs:00000001:00000001:00000001:6B2D0000:verify:store:root@pam:' },
  })
  const withBackups = (...more: object[]) =>
    open({
      nodes: [{ name: 'pve' }],
      storages: [
        thin,
        {
          id: 'pbs',
          type: 'pbs',
          content: 'backup',
          total: 900 * gib,
          volumes: [backup(archive.slice(4), 3600, 'failed'), ...more],
        },
      ],
      guests: [{ vmid: 101, name: 'files', node: 'pve', run: 'stopped' }],
    })

  test('never replaces a guest, and does not count as its backup', async () => {
    await withBackups()
    const input = { vmid: 101, archive, from: 'pve' }
    const over = await world.plan('guest-restore', { ...input, over: true })
    expect(over).toMatchObject({ blocked: true, steps: [] })
    expect(checkOf(over, 'safety.damaged-replaces')).toMatchObject({
      level: 'block',
      instead: { input: { over: false } },
    })
    const beside = await world.plan('guest-restore', { ...input, over: false })
    expect([beside.blocked, checkOf(beside, 'safety.damaged')?.level]).toEqual([false, 'warning'])
    expect(concerns(await world.plan('guest-delete', { vmid: 101 }))).toEqual(['warning check.backup-damaged'])
  })

  test('is passed over for an older good one, whose age is a warning', async () => {
    await withBackups(backup('backup/vm/101/2025-10-25T02:00:00Z', 427 * 86_400, 'ok'))
    expect(concerns(await world.plan('guest-delete', { vmid: 101 }))).toEqual(['warning check.backup-old'])
  })
})

describe('stopping a node', () => {
  const twoNodes = (connected: boolean, ha = true) =>
    open({
      cluster: { name: 'lab', qdevice: { host: '10.0.0.9', connected } },
      nodes: [{ name: 'pve1' }, { name: 'pve2', updates: kernel }],
      storages: [nas],
      guests: [{ vmid: 101, name: 'web', node: 'pve1', config: { scsi0: 'nas:101/vm-101-disk-0.raw,size=32G' } }],
      ...(ha && { ha: { resources: [{ sid: 'vm:101' }] } }),
    })
  const reboot = { node: 'pve2', command: 'reboot' }

  test('is blocked if HA would reset another node, in every runbook that stops one', async () => {
    await twoNodes(false)
    const { id } = await problem('qdevice-disconnected')
    const plans = [
      await world.plan('node-power', reboot),
      await world.plan('node-power', { node: 'pve2', command: 'shutdown' }),
      await world.plan('node-update', { node: 'pve2' }),
      await world.plan('cluster-update', {}),
    ]
    for (const plan of plans) {
      expect(plan, plan.runbook).toMatchObject({ blocked: true, mayOverride: ['ha-reset:pve2'] })
      expect(checkOf(plan, 'safety.ha-resets')).toMatchObject({
        says: { params: { nodes: 'pve1', names: 'web' } },
        problem: { id },
      })
    }
    expect(plans[0]?.impact).toMatchObject({ downtime: 'restart', data: 'unsaved-work' })
  })

  test('is allowed with the vote of a QDevice', async () => {
    await twoNodes(true)
    await eventually(async () => (await world.root.call('readCluster', { params })).quorum.qdevice, 'the QDevice')
    expect(concerns(await world.plan('node-power', reboot))).toEqual([])
  })

  test('only warns about quorum without HA', async () => {
    await twoNodes(false, false)
    await problem('qdevice-disconnected')
    expect(concerns(await world.plan('node-power', reboot))).toEqual(['warning node-power.quorum-goes'])
  })
})

describe('Ceph', () => {
  const names = ['pve1', 'pve2', 'pve3']
  const withCeph = ({ osdsDown = 0, flags = [] as string[] } = {}) =>
    open({
      cluster: { name: 'lab' },
      nodes: [...names, 'pve4'].map((name) => ({ name })),
      storages: [{ id: 'ceph', type: 'rbd', content: 'images', total: 900 * gib }],
      guests: [{ vmid: 101, name: 'web', node: 'pve1', config: { scsi0: 'ceph:vm-101-disk-0,size=32G' } }],
      ceph: {
        health: 'HEALTH_OK',
        flags,
        hosts: names.map((node) => ({ node, osds: 1, monitor: true, osdsDown: node === 'pve3' ? osdsDown : 0 })),
      },
    })
  const reboot = (node: string) => ({ node, command: 'reboot' })
  async function hasNoout() {
    const transport = createTransport({ endpoints: world.simulator.nodes.filter(({ name }) => name === 'pve1') })
    const api = createApi(transport, { kind: 'token', token: world.simulator.readingToken.trim() })
    const { data } = await api.call('cephFlag', { flag: 'noout' })
    await transport.close()
    return data === 1
  }
  async function rebooted(node: string) {
    const { id } = await world.start('node-power', reboot(node), { confirm: node })
    // A reboot is recognised by an uptime that is shorter than Steward's wait, so Steward's clock must not lag.
    await eventually(async () => {
      await world.simulator.advance(5)
      world.steward.clock.jump(10)
      return (await world.read(id)).endedAt !== null
    }, 'the reboot')
    return world.read(id)
  }

  test('is asked whether a node may stop, and a node that it does not need may', async () => {
    await withCeph({ osdsDown: 1 })
    expect(concerns(await world.plan('node-power', reboot('pve2')))).toEqual(['block safety.ceph-unsafe'])
    expect(concerns(await world.plan('node-power', reboot('pve4')))).toEqual([])
    expect((await world.plan('node-power', reboot('pve3'))).blocked).toBe(false)
  })

  test('has noout during a reboot, which ends after its recovery', async () => {
    await withCeph()
    const run = await rebooted('pve2')
    expect(run.steps.map(({ id, state }) => `${id} ${state}`)).toEqual([
      'noout done',
      'reboot done',
      'ceph done',
      'noout-end done',
    ])
    expect(await hasNoout()).toBe(false)
    expect(concerns(await world.plan('node-power', reboot('pve3')))).toEqual([])
  })

  test('keeps a noout that was set before', async () => {
    await withCeph({ flags: ['noout'] })
    expect(await rebooted('pve2')).toMatchObject({ state: 'succeeded' })
    expect(await hasNoout()).toBe(true)
  })

  test('loses noout when the change is cancelled', async () => {
    await withCeph()
    const { id } = await world.start('node-power', reboot('pve2'), { confirm: 'pve2' })
    await eventually(hasNoout, 'noout')
    await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
    expect((await world.settled(id)).state).toBe('cancelled')
    expect(await hasNoout()).toBe(false)
  })
})

describe('updates', () => {
  const withNode = (node: object) =>
    open(
      { nodes: [{ name: 'pve', ...node }], storages: [thin], guests: [{ vmid: 101, name: 'web', node: 'pve' }] },
      '8.4',
    )

  test('never include a major upgrade, not even by an override', async () => {
    await withNode({ updates: [{ Package: 'pve-manager', OldVersion: '8.4.14', Version: '9.2.11' }] })
    for (const runbook of ['node-update', 'cluster-update']) {
      const plan = await world.plan(runbook, { node: 'pve' })
      expect([plan.blocked, plan.mayOverride]).toEqual([true, undefined])
      expect(checkOf(plan, 'safety.major-upgrade')?.command).toBe('pve8to9 --full')
    }
  })
})

describe('a thin pool whose metadata is full', () => {
  const snapshot = { runbook: 'guest-snapshot', input: { vmid: 101, name: 'before' } }
  const full = () =>
    open({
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
      expect([plan.blocked, concerns(plan).join()], runbook).toEqual([true, expect.stringContaining('metadata-full')])
    }
    expect(concerns(await world.plan('guest-disk-move', { vmid: 101, disk: 'scsi0', storage: 'nas' }))).toEqual([])
  })

  test('blocks a user who may not read the pool, also while the problem is snoozed or ignored', async () => {
    await full()
    const args = { path: '/vms/101', users: 'nobody@pve', roles: 'PVEVMAdmin' }
    await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
    const user = world.steward.browser()
    await user.signIn(cluster, args.users)
    const { id, rule } = await problem('thin-pool-metadata-filling')
    const blocks = async () => {
      const plan = await world.plan(snapshot.runbook, snapshot.input, user)
      expect(plan.mayOverride).toBeUndefined()
      return concerns(plan)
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
})

describe('snapshots', () => {
  const withDisk = (storage: object, config: object, guest: object = {}, more: object = {}) =>
    open({
      nodes: [{ name: 'pve' }],
      storages: [{ id: 'store', content: 'images,rootdir,backup', total: 1000 * gib, used: 720 * gib, ...storage }],
      guests: [{ vmid: 101, name: 'files', node: 'pve', config, ...guest }],
      ...more,
    })
  const take = () => world.plan('guest-snapshot', { vmid: 101, name: 'before' })
  const chain = { 'snapshot-as-volume-chain': 1 }
  const zvol = (size: number) => ({ scsi0: `store:vm-101-disk-0,size=${size}G` })

  test.each([
    ['ZFS with a reservation that fits', { type: 'zfspool' }, zvol(100), ['warning safety.reserved']],
    ['ZFS with one that does not', { type: 'zfspool' }, zvol(700), ['block safety.reserved-too-much']],
    ['sparse ZFS', { type: 'zfspool', config: { sparse: 1 } }, zvol(700), []],
    [
      'an LVM chain',
      { type: 'lvm', config: chain },
      { scsi0: 'store:vm-101-disk-0.qcow2,size=500G' },
      ['block safety.reserved-too-much'],
    ],
    [
      'qcow2 on NFS',
      { type: 'nfs' },
      { scsi0: 'store:101/vm-101-disk-0.qcow2,size=8G' },
      ['warning safety.qcow2-pauses'],
    ],
    [
      'a chain with an old machine',
      { type: 'dir', config: chain },
      { scsi0: 'store:101/vm-101-disk-0.qcow2,size=8G', machine: 'pc-q35-9.2+pve1' },
      ['block safety.machine-too-old'],
    ],
    [
      'a disk of the node',
      { type: 'lvmthin' },
      { ...zvol(8), scsi1: '/dev/disk/by-id/ata-DISK_1,size=1000G' },
      ['block snapshot.not-able-host'],
    ],
  ])('on %s', async (_, storage, config, expected) => {
    await withDisk(storage, config, { diskUsed: 0.8 })
    const plan = await take()
    expect(concerns(plan)).toEqual(expected)
    expect(plan.impact.downtime).toBe(expected.join() === 'warning safety.qcow2-pauses' ? 'maybe' : 'none')
  })

  test('and backups of a container name its bind mount', async () => {
    const config = {
      rootfs: 'store:101/vm-101-disk-0.raw,size=8G',
      mp0: '/mnt/media,mp=/media',
      mp1: 'store:101/vm-101-disk-1.raw,mp=/data,size=1G',
    }
    await withDisk({ type: 'dir' }, config, { type: 'lxc' })
    expect(checkOf(await take(), 'snapshot.not-able-bind')?.says.params).toEqual({ disks: 'mp0' })
    const backup = await world.plan('guest-backup', { vmid: 101, storage: 'store' })
    expect(checkOf(backup, 'backup.left-out-bind')?.says.params).toEqual({ disks: 'mp0 (/media)' })
    expect(checkOf(backup, 'backup.left-out')?.says.params).toEqual({ disks: 'mp1 (/data)' })
    expect([checkOf(backup, 'backup.suspends')?.level, backup.impact.downtime]).toEqual(['warning', 'maybe'])
  })

  test('on ZFS over iSCSI roll back only to the newest', async () => {
    await withDisk({ type: 'zfs', config: { sparse: 1 } }, zvol(8))
    for (const name of ['one', 'two']) await world.run('guest-snapshot', { vmid: 101, name })
    expect(concerns(await world.plan('guest-rollback', { vmid: 101, name: 'one' }))).toContain(
      'block snapshot.not-newest',
    )
  })

  test('are judged by their own disks, and never rewind a disk that another guest uses now', async () => {
    const claim = 'local-lvm:vm-9999-pvc-1'
    const edit = (vmid: number, args: Record<string, string>) =>
      callAsRoot(world.simulator, { method: 'PUT', path: `/nodes/pve/qemu/${vmid}/config`, args })
    await open({
      nodes: [{ name: 'pve' }],
      storages: [thin, { id: 'tank', type: 'zfspool', content: 'images', total: 900 * gib, config: { sparse: 1 } }],
      guests: [
        { vmid: 101, name: 'one', node: 'pve', run: 'stopped' },
        { vmid: 102, name: 'two', node: 'pve', run: 'stopped', config: { scsi1: `${claim},size=1G` } },
        { vmid: 103, name: 'three', node: 'pve', config: { scsi1: `${claim},size=1G` } },
      ],
    })
    for (const [vmid, name] of [
      [101, 'old'],
      [101, 'new'],
      [102, 'old'],
    ])
      await world.run('guest-snapshot', { vmid, name })
    await edit(101, { scsi1: 'tank:1' })
    await edit(102, { delete: 'scsi1' })
    expect(concerns(await world.plan('guest-rollback', { vmid: 101, name: 'old' }))).toEqual([
      'warning savepoint.settings-return',
      'warning put-back.detached',
      'warning check.no-backup',
    ])
    const shared = checkOf(await world.plan('guest-rollback', { vmid: 102, name: 'old' }), 'safety.rollback-others')
    expect(shared).toMatchObject({ level: 'block', says: { params: { volid: claim, guests: 'three' } } })
  })

  test('of another tool are announced before later save points are removed, and found with SSH access', async () => {
    await withDisk({ type: 'zfspool', config: { sparse: 1, pool: 'rpool/data' }, foreignSnapshotsEvery: 3600 }, zvol(8))
    for (const label of ['first', 'second']) {
      const { input } = await world.plan('save-point', { label, vmids: [101] })
      expect((await world.run('save-point', input)).state).toBe('succeeded')
      await world.simulator.advance(5)
    }
    await world.simulator.advance(3700)
    await world.root.signIn(cluster)
    const { name } = (await world.root.call('listSavePoints', { params })).find(({ label }) => label === 'first') ?? {}
    const back = () => world.plan('save-point-return', { name, vmids: [101] })
    expect(concerns(await back())).toContain('warning safety.zfs-other-tools')

    const at = { params: { cluster, node: 'pve' } }
    const body = { host: '127.0.0.1', port: world.simulator.nodes[0]?.sshPort ?? 0 }
    const { nodes } = await world.root.call('setUpChannel', { ...at, body })
    await world.root.call('confirmHostKey', { ...at, body: { fingerprint: nodes[0]?.seenHostKey ?? '' } })
    await world.root.call('proveChannel', at)
    const plan = await back()
    expect([plan.blocked, checkOf(plan, 'safety.zfs-newer')?.says.params?.['count']]).toEqual([true, 2])
  })

  test('of an HA guest roll back through HA, and can be removed after the replication', async () => {
    await withDisk(
      { type: 'zfspool', config: { sparse: 1 } },
      zvol(8),
      {},
      {
        cluster: { name: 'lab' },
        nodes: [{ name: 'pve' }, { name: 'pve2' }, { name: 'pve3' }],
        ha: { resources: [{ sid: 'vm:101' }] },
        replications: [{ id: '101-0', guest: 101, source: 'pve', target: 'pve2' }],
      },
    )
    const snapshot = { vmid: 101, name: 'one' }
    await world.run('guest-snapshot', snapshot)
    const run = await world.run('guest-rollback', { ...snapshot, start: true }, { confirm: 'files' })
    expect(run.steps.map(({ id, state, problem: note }) => [id, state, note])).toEqual(
      ['stop', 'rollback', 'start', 'replicate-101-0'].map((id) => [id, 'done', null]),
    )
    expect((await world.run('guest-snapshot-delete', snapshot)).state).toBe('succeeded')
  })
})

test('a removal names disks that no backup has, and keeps a file that another guest uses', async () => {
  const file = { scsi1: 'nas:102/data.qcow2,size=1G' }
  await open({
    nodes: [{ name: 'pve' }],
    storages: [thin, nas],
    guests: [
      {
        vmid: 101,
        name: 'db',
        node: 'pve',
        run: 'stopped',
        config: { scsi1: 'local-lvm:vm-101-disk-1,backup=0,size=9G' },
      },
      { vmid: 102, name: 'owner', node: 'pve', run: 'stopped', config: file },
      { vmid: 103, name: 'user', node: 'pve', config: file },
    ],
  })
  await world.run('guest-backup', { vmid: 101, storage: 'nas' })
  expect(concerns(await world.plan('guest-delete', { vmid: 101 }))).toEqual(['warning backup.left-out'])
  expect(concerns(await world.plan('guest-delete', { vmid: 102 }))).toContain('block delete.disk-used')
})

test('a start is blocked by an ISO image on a disabled storage, and a shutdown of many has downtime', async () => {
  await open({
    nodes: [{ name: 'pve' }],
    storages: [thin, { ...nas, disabled: true }],
    guests: [
      { vmid: 101, name: 'off', node: 'pve', run: 'stopped', config: { ide2: 'nas:iso/debian.iso,media=cdrom' } },
      { vmid: 102, name: 'on', node: 'pve' },
    ],
  })
  expect(concerns(await world.plan('guest-power', { vmid: 101, action: 'start' }))).toEqual([
    'block power.storage-disabled',
  ])
  const runs = [101, 102].map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'shutdown' } }))
  expect(await world.plan('many', { runs })).toMatchObject({
    impact: { downtime: 'off' },
    effects: ['101', '102'].map((id) => ({ kind: 'stops-guest', id })),
  })
})
