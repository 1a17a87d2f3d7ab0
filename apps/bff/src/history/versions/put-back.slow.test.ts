import { join } from 'node:path'
import type { ObjectVersion, VersionKind } from '@steward/contracts'
import type { RawCall } from '@steward/pve-client'
import SQLite from 'better-sqlite3'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorldOf, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually } from '../../testing/steward.ts'

const tun = '/dev/net/tun dev/net/tun none bind,create=file'
const generatedId = '4f2a9c1e-0b7d-4c55-9a11-2d3e4f5a6b7c'
let world: RunWorld
beforeAll(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [
      { id: 'local', type: 'dir', content: 'iso,backup', total: 1e11 },
      { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 1e12 },
    ],
    guests: [
      {
        vmid: 210,
        name: 'media',
        node: 'pve',
        type: 'lxc',
        run: 'stopped',
        config: { features: 'nesting=1', mp0: '/srv/media,mp=/data' },
        lxc: [`lxc.mount.entry: ${tun}`],
      },
      { vmid: 211, name: 'web', node: 'pve', run: 'stopped', config: { scsi1: '/dev/disk/by-id/ata-1,size=1000G' } },
    ],
    jobs: [{ id: generatedId, schedule: '02:00', storage: 'local', all: true }],
  })
  await eventually(async () => {
    await list()
    return !(await Promise.all([read('guest', '210'), read('guest', '211'), read('job', generatedId)])).includes(null)
  }, 'the first versions')
})
afterAll(() => world.end())

const byHand = (method: RawCall['method'], path: string, args: Record<string, string> = {}) =>
  callAsRoot(world.simulator, { method, path, args })
const read = (kind: VersionKind, id: string) =>
  world.root.call('readVersions', { params: { cluster, kind }, query: { id } })

async function list() {
  world.steward.clock.jump(31)
  await world.simulator.advance(31)
  return (await world.root.call('listVersions', { params, query: { fresh: '1' } })).versions
}
async function newest(subject: string): Promise<ObjectVersion> {
  const found = (await list()).find((version) => version.subject === subject)
  if (!found) throw new Error(`no version of ${subject}`)
  return found
}
const linesOf = ({ changes }: ObjectVersion) => Object.fromEntries(changes.map(({ key, from }) => [key, from]))
const keysOf = async (runbook: string, input: object) =>
  (await world.plan(runbook, input)).checks.filter(({ level }) => level !== 'ok').map(({ says }) => says.key)
async function succeeds(runbook: string, input: object, more?: object) {
  const run = await world.run(runbook, input, more)
  expect(run.state, JSON.stringify(run)).toBe('succeeded')
  return run
}

test('raw lines that an earlier release did not store do not count as a change', async () => {
  const sqlite = new SQLite(join(world.steward.dataDir, 'steward.db'))
  sqlite.exec(
    `update version_subjects set lacks_raw_lines = 1, settings = json_remove(settings, '$."lxc.mount.entry"') where subject = '210'`,
  )
  sqlite.close()
  await world.restart()
  await world.root.signIn(cluster)
  await eventually(async () => {
    await list()
    return (await read('guest', '210'))?.settings['lxc.mount.entry'] === tun
  }, 'the raw lines')
  expect(await list()).toEqual([])
})

test('features and a bind mount are reverted as root@pam', async () => {
  const before = (await read('guest', '210'))?.settings
  await byHand('PUT', '/nodes/pve/lxc/210/config', { features: 'keyctl=1,nesting=1', delete: 'mp0' })
  const input = { vmid: 210, lines: linesOf(await newest('210')) }
  expect(await keysOf('guest-put-back', input)).toEqual(['put-back.root'])
  expect((await world.plan('guest-put-back', input)).steps[0]?.act).toMatchObject({ asRoot: true })
  await succeeds('guest-put-back', input, { confirm: 'media' })
  expect((await newest('210')).settings).toEqual(before)
})

test('raw lines are kept without their secrets, and the plan says where to edit them', async () => {
  await world.simulator.event('guest-set', { vmid: 210, config: { lxc: 'lxc.environment: A=horse' } })
  const version = await newest('210')
  expect(linesOf(version)).toEqual({ 'lxc.environment': null, 'lxc.mount.entry': tun })
  expect(JSON.stringify(version)).not.toContain('horse')
  const input = { vmid: 210, lines: linesOf(version) }
  expect(await keysOf('guest-put-back', input)).toEqual(['put-back.none', 'put-back.why-raw'])
})

test('a detached disk is attached again, and a setting of 0 is written', async () => {
  const before = (await read('guest', '211'))?.settings
  await byHand('PUT', '/nodes/pve/qemu/211/config', { delete: 'scsi0' })
  await succeeds('guest-put-back', { vmid: 211, lines: { ...linesOf(await newest('211')), tablet: '0' } })
  expect((await newest('211')).settings).toEqual({ ...before, tablet: '0' })
  expect(await keysOf('guest-put-back', { vmid: 211, lines: { scsi0: null } })).toEqual(['put-back.detached'])
})

test('a job gets its notes template back, and a new id if PVE no longer accepts its own', async () => {
  const job = { kind: 'job', id: generatedId }
  await succeeds('settings-put-back', { ...job, lines: { 'notes-template': '{{guestname}}' } })
  const { settings } = await newest(generatedId)
  await byHand('DELETE', `/cluster/backup/${generatedId}`)
  const run = await succeeds('settings-put-back', { ...job, lines: linesOf(await newest(generatedId)) })
  expect(await newest(`backup-${generatedId}`)).toMatchObject({ settings, by: { run: run.id } })
})

test('the plan that disables a storage names the guests and jobs that use it', async () => {
  const disabling = (id: string) => keysOf('settings-put-back', { kind: 'storage', id, lines: { disable: '1' } })
  expect(await disabling('local-lvm')).toEqual(['put-back.guests-excluded'])
  expect(await disabling('local')).toEqual(['put-back.jobs-excluded'])
})

test('a job that Steward has created has the name of its user', async () => {
  const run = await succeeds('backup-job-create', { which: 'some', vmids: [211], storage: 'local', time: '03:30' })
  expect((await list())[0]).toMatchObject({ kind: 'job', by: { user: 'root@pam', run: run.id } })
})

test('a physical disk and a bind mount are neither grown nor moved', async () => {
  for (const disk of [
    { vmid: 211, disk: 'scsi1' },
    { vmid: 210, disk: 'mp0' },
  ]) {
    expect(await keysOf('guest-disk-grow', { ...disk, gib: 5000 })).toEqual(['hardware.host-path'])
    expect(await keysOf('guest-disk-move', { ...disk, storage: 'local-lvm' })).toEqual(['hardware.host-path'])
  }
})

test('a guest that Steward has replaced by its backup has the name of its user', async () => {
  await succeeds('guest-backup', { vmid: 210, storage: 'local' })
  await byHand('PUT', '/nodes/pve/lxc/210/config', { memory: '768' })
  await list()
  const { rows } = await world.root.call('listBackups', { params: { cluster, vmid: '210' } })
  const input = { vmid: 210, archive: rows[0]?.volid, from: 'pve', over: true }
  const run = await succeeds('guest-restore', input, { confirm: 'media' })
  // A guest is not read while the list of guests still shows it as locked.
  await eventually(async () => (await newest('210')).settings['memory'] !== '768', 'the restored settings')
  expect(await newest('210')).toMatchObject({ changes: [{ key: 'memory', from: '768' }], by: { run: run.id } })
})

test('a pool has versions with their author, and is put back after its removal', async () => {
  const added = await succeeds('pool-create', { poolid: 'lab', comment: 'Tests' })
  expect(added.changes).toEqual(['pool'])
  expect((await newest('lab')).by).toMatchObject({ user: 'root@pam', run: added.id })
  await byHand('DELETE', '/pools', { poolid: 'lab' })
  await succeeds('settings-put-back', { kind: 'pool', id: 'lab', lines: linesOf(await newest('lab')) })
  const { rows } = await world.root.call('listEntries', { params: { cluster, kind: 'pool' }, query: {} })
  expect(rows).toMatchObject([{ id: 'lab', note: 'Tests' }])
})

test('allowing snippets causes no problem, and taking it back names the guests that need one', async () => {
  await byHand('PUT', '/storage/local', { content: 'iso,backup,snippets' })
  await byHand('PUT', '/nodes/pve/qemu/211/config', { cicustom: 'vendor=local:snippets/agent.yaml', tags: 'web' })
  const lines = linesOf(await newest('local'))
  const causesOf = async (about: string, rule: string) =>
    (await world.root.call('listVersions', { params, query: { about, rule, fresh: '1' } })).versions
  expect(new Set((await causesOf('storage/local', 'storage-filling')).map(({ kind }) => kind))).toEqual(
    new Set(['job']),
  )
  expect(await causesOf('storage/local-lvm', 'storage-filling')).toEqual([])
  expect(await causesOf('cluster', 'ha-disarmed')).toEqual([])
  expect((await causesOf('guest/211', 'guest-start-failed'))[0]?.changes).toMatchObject([{ key: 'cicustom' }])
  expect(await keysOf('settings-put-back', { kind: 'storage', id: 'local', lines })).toEqual([
    'put-back.guests-excluded',
  ])
})
