import { afterEach, describe, expect, test } from 'vitest'
import { cluster, openWorldOf, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, gib, nas, thin } from './testing.ts'
import { createBackupKey } from '../../../../backups/backup-key.ts'
import { pauseWhen } from '../../../../testing/steward.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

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
    expect(failedChecksOf(await world.plan('guest-delete', { vmid: 101 }))).toEqual(['warning check.backup-damaged'])
  })

  test('is passed over for an older good one, whose age is a warning', async () => {
    await withBackups(backup('backup/vm/101/2025-10-25T02:00:00Z', 427 * 86_400, 'ok'))
    expect(failedChecksOf(await world.plan('guest-delete', { vmid: 101 }))).toEqual(['warning check.backup-old'])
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
      { vmid: 104, name: 'data', node: 'pve', run: 'stopped', config: { scsi1: 'local-lvm:vm-104-disk-1,size=1G' } },
      { vmid: 105, name: 'by-path', node: 'pve', run: 'stopped', config: { scsi1: '/dev/pve/vm-104-disk-1' } },
    ],
  })
  await world.run('guest-backup', { vmid: 101, storage: 'nas' })
  const plan = await world.plan('guest-delete', { vmid: 101 })
  expect(failedChecksOf(plan), checkOf(plan, 'safety.problem')?.id).toEqual(['warning backup.left-out'])
  for (const vmid of [102, 104])
    expect(failedChecksOf(await world.plan('guest-delete', { vmid }))).toContain('block delete.disk-used')
})

test('neither an unfinished backup nor one with another key counts, until the storage gets that key', async () => {
  const { file, fingerprint } = createBackupKey(0, Buffer.alloc(32))
  const volumes = [{}, { encrypted: fingerprint }, { size: 1 }].map((fields, at) => ({
    name: `backup/vm/101/2026-12-2${at}T02:00:00Z`,
    age: (3 - at) * 3600,
    content: 'backup',
    format: 'pbs-vm',
    size: gib,
    vmid: 101,
    ...fields,
  }))
  await open({
    nodes: [{ name: 'pve' }],
    storages: [thin, { id: 'pbs', type: 'pbs', content: 'backup', shared: true, total: 900 * gib, volumes }],
    guests: [{ vmid: 101, name: 'files', node: 'pve', run: 'stopped' }],
  })
  const good = { node: 'pve', volid: `pbs:${volumes[0]?.name}` }
  expect(failedChecksOf(await world.plan('backup-delete', good))).toContain('warning backup-file.last')
  await world.run('backup-delete', good, { confirm: 'files' })
  expect(failedChecksOf(await world.plan('guest-delete', { vmid: 101 }))).toContain('warning check.backup-other-key')
  const mistyped = { storage: 'pbs', key: file.replace('"data":"A', '"data":"B') }
  expect(failedChecksOf(await world.plan('storage-edit', mistyped))).toContain('warning storage-add.key-unusable')
  expect(failedChecksOf(await world.plan('storage-edit', { storage: 'pbs', key: file }))).toEqual([])
  await world.run('storage-edit', { storage: 'pbs', key: file })
  expect(checkOf(await world.plan('guest-delete', { vmid: 101 }), 'check.backup')?.level).toBe('ok')
})

test('a restore that ends on a full storage fails, and succeeds once its remains are removed', async () => {
  await open({
    nodes: [{ name: 'pve' }],
    storages: [thin, nas],
    guests: [{ vmid: 101, name: 'files', node: 'pve', run: 'stopped' }],
  })
  await world.run('guest-backup', { vmid: 101, storage: 'nas' })
  const [backup] = (await world.root.call('listBackups', { params: { cluster, vmid: '101' } })).rows
  const fill = (percent: number) => world.simulator.event('storage-fill', { storage: thin.id, percent })
  const { id } = await world.start('guest-restore', { vmid: 101, archive: backup?.volid, from: 'pve', over: false })
  await pauseWhen(async () => (await world.read(id)).steps[0]?.upid, 'the restore')
  await fill(100)
  expect(await world.settled(id)).toMatchObject({ state: 'needs-attention', problem: { key: 'restore.filled' } })

  await fill(10)
  async function retry() {
    await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'retry' } })
    return world.settled(id)
  }
  const { problem, next } = await retry()
  expect(problem?.key).toBe('engine.remains')
  const { confirm } = await world.plan('guest-delete', next[0]?.input)
  await world.run('guest-delete', next[0]?.input, { confirm })
  expect((await retry()).state).toBe('succeeded')
})
