import { afterEach, describe, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../../../../testing/steward.ts'
import { setUpSsh } from '../../testing/ssh.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, gib, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

/** Returns the input that brings back the first. */
async function takeTwoSavePoints(ageSec: number) {
  for (const label of ['first', 'second']) {
    const { input } = await world.plan('save-point', { label, vmids: [101] })
    expect((await world.run('save-point', input)).state).toBe('succeeded')
    await world.simulator.advance(5)
  }
  await world.simulator.advance(ageSec)
  await world.root.signIn(cluster)
  const { name } = (await world.root.call('listSavePoints', { params })).find(({ label }) => label === 'first') ?? {}
  return { name, vmids: [101] }
}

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
    expect(failedChecksOf(plan)).toEqual(expected)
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
    expect(checkOf(backup, 'backup.left-out-bind')?.says.params).toEqual({ disks: 'mp0 (/mnt/media)' })
    expect(checkOf(backup, 'backup.left-out')?.says.params).toEqual({ disks: 'mp1 (/data)' })
    expect([checkOf(backup, 'backup.suspends')?.level, backup.impact.downtime]).toEqual(['warning', 'maybe'])
  })

  test('on ZFS over iSCSI roll back only to the newest', async () => {
    await withDisk({ type: 'zfs', config: { sparse: 1 } }, zvol(8))
    for (const name of ['one', 'two']) await world.run('guest-snapshot', { vmid: 101, name })
    expect(failedChecksOf(await world.plan('guest-rollback', { vmid: 101, name: 'one' }))).toContain(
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
    expect(failedChecksOf(await world.plan('guest-rollback', { vmid: 101, name: 'old' }))).toEqual([
      'warning savepoint.settings-return',
      'warning put-back.detached',
      'warning check.no-backup',
    ])
    const shared = checkOf(await world.plan('guest-rollback', { vmid: 102, name: 'old' }), 'safety.rollback-others')
    expect(shared).toMatchObject({ level: 'block', says: { params: { volid: claim, guests: 'three' } } })
  })

  test('of another tool are announced before later save points are removed, and found with SSH access', async () => {
    await withDisk({ type: 'zfspool', config: { sparse: 1, pool: 'rpool/data' }, foreignSnapshotsEvery: 3600 }, zvol(8))
    const input = await takeTwoSavePoints(3700)
    const back = () => world.plan('save-point-return', input)
    expect(failedChecksOf(await back())).toContain('warning safety.zfs-other-tools')

    await setUpSsh(world, 'pve')
    const plan = await back()
    expect([plan.blocked, checkOf(plan, 'safety.zfs-newer')?.says.params?.['count']]).toEqual([true, 2])
  })

  test.each([
    [5, 'succeeded', ['first']],
    [3700, 'paused', ['first', 'second']],
  ])('of an hourly tool are ruled out in the terminal, %i s after the save points', async (ageSec, state, left) => {
    await withDisk({ type: 'zfspool', config: { sparse: 1, pool: 'rpool/data' }, foreignSnapshotsEvery: 3600 }, zvol(8))
    const { id } = await world.start('save-point-return', await takeTwoSavePoints(ageSec), { confirm: 'first' })
    const { commands } = await eventually(async () => (await world.read(id)).manual, 'the check')
    for (const command of commands) await world.simulator.ask('/terminal', command)
    await passTime(world, 60)
    await eventually(async () => (await world.read(id)).state === state, `the run to be ${state}`)
    expect((await world.read(id)).runs.some(({ pausedFor }) => pausedFor === 'person')).toBe(state === 'paused')
    const points = await world.root.call('listSavePoints', { params })
    expect(points.map(({ label }) => label).toSorted()).toEqual(left)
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
    expect(run.may.undo).toBe(false)
    expect(run.steps.map(({ id, state, problem: note }) => [id, state, note])).toEqual(
      ['stop', 'rollback', 'start', 'replicate-101-0'].map((id) => [id, 'done', null]),
    )
    expect((await world.run('guest-snapshot-delete', snapshot)).state).toBe('succeeded')
  })
})

test.each([
  ['qemu', 'Pending', true],
  ['qemu', 'vzdump', false],
  ['lxc', 'vzdump', true],
])('a snapshot of a %s guest named %s is refused by PVE and by the plan: %s', async (type, name, blocked) => {
  const config = { [type === 'qemu' ? 'scsi0' : 'rootfs']: 'local-lvm:vm-101-disk-0,size=8G' }
  await open({ nodes: [{ name: 'pve' }], storages: [thin], guests: [{ vmid: 101, type, node: 'pve', config }] })
  expect((await world.plan('guest-snapshot', { vmid: 101, name })).blocked).toBe(blocked)
})

test('a rollback to a snapshot with memory does not call PVE’s own notes changed settings', async () => {
  const config = { scsi0: 'local-lvm:vm-101-disk-0,size=8G', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
  await open({ nodes: [{ name: 'pve' }], storages: [thin], guests: [{ vmid: 101, node: 'pve', config }] })
  await world.run('guest-snapshot', { vmid: 101, name: 'live', memory: true })
  expect(failedChecksOf(await world.plan('guest-rollback', { vmid: 101, name: 'live' }))).toEqual([
    'warning check.no-backup',
  ])
})

test('a VM whose QEMU does not respond gets no snapshot, which would leave its lock behind', async () => {
  const config = { scsi0: 'local-lvm:vm-101-disk-0,size=8G' }
  const guests = [{ vmid: 101, node: 'pve', config, behaviour: 'frozen-qemu' }]
  // Only the time that PVE waits for QEMU shows that it is frozen.
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin], guests }, { speed: 1 })
  expect(failedChecksOf(await world.plan('guest-snapshot', { vmid: 101, name: 'before' }))).toEqual([
    'block power.frozen',
  ])
  expect(failedChecksOf(await world.plan('guest-network', { vmid: 101, bridge: 'vmbr0' }))).toEqual([
    'block power.frozen',
  ])
})

test('an EFI disk on ZFS is enough to allow only a rollback to the newest snapshot', async () => {
  const config = { scsi0: 'local-lvm:vm-101-disk-0,size=8G', efidisk0: 'tank:vm-101-disk-1,size=1M' }
  const snapshots = [
    { name: 'one', age: 7200 },
    { name: 'two', age: 3600, parent: 'one' },
  ]
  const storages = [thin, { ...thin, id: 'tank', type: 'zfspool' }]
  await open({ nodes: [{ name: 'pve' }], storages, guests: [{ vmid: 101, node: 'pve', config, snapshots }] })
  expect(failedChecksOf(await world.plan('guest-rollback', { vmid: 101, name: 'one' }))).toContain(
    'block snapshot.not-newest',
  )
  expect(failedChecksOf(await world.plan('guest-rollback', { vmid: 101, name: 'two' }))).toContain(
    'warning safety.zfs-unlisted',
  )
})
