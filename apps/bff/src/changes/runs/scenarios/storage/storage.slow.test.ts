import { afterEach, expect, test } from 'vitest'
import { eventually } from '../../../../testing/steward.ts'
import { cluster, openWorld, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, gib, nas, thin, waitForProblem } from '../safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const nfs = { type: 'nfs', storage: 'attic', server: '192.168.1.7', export: '/volume1/backup' }
const password = 'correct&horse battery'
const pbs = { type: 'pbs', storage: 'attic', server: '192.168.1.7', datastore: 'home', username: 'pve@pbs', password }

async function configOf(id: string): Promise<Record<string, unknown> | undefined> {
  const { data }: { data: Record<string, unknown>[] } = JSON.parse(
    (await world.root.get(`/api/clusters/${cluster}/pve/storage`)).text,
  )
  return data.find(({ storage }) => storage === id)
}

async function undo(id: number) {
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  return eventually(async () => {
    const run = await world.read(id)
    return run.state !== 'running' && run
  }, 'the undo to end')
}

test('a storage is added on one node, then on all, and checked from each', async () => {
  world = await openWorld('healthy')
  const run = await world.run('storage-add', nfs)
  expect(run.state).toBe('succeeded')
  expect(run.steps.map(({ id }) => id)).toEqual(['create', 'check-ash', 'widen', 'check-beech', 'check-chestnut'])
  expect(await configOf('attic')).toMatchObject({ export: '/volume1/backup', content: 'backup' })
  expect(await configOf('attic')).not.toHaveProperty('nodes')
  expect(failedChecksOf(await world.plan('storage-add', { ...nfs, storage: 'again' }))).toEqual([
    'warning storage-add.twin',
  ])
  expect((await undo(run.id)).state).toBe('undone')
  expect(await configOf('attic')).toBeUndefined()
})

test('an export that only one node may mount names each of the others', async () => {
  world = await openWorld('healthy')
  const run = await world.run('storage-add', { ...nfs, export: '/volume1/media' })
  expect(run.state).toBe('needs-attention')
  expect(run.steps.flatMap(({ problem }) => problem?.params?.['node'] ?? [])).toEqual(['beech', 'chestnut'])
})

test('a server with only NFS version 4 is explained, and works with that version', async () => {
  world = await openWorld('single-node')
  const input = { ...nfs, server: '192.168.1.98' }
  const run = await world.run('storage-add', input)
  expect([run.state, run.steps[0]?.problem?.key]).toEqual(['failed', 'storage-add.offline-nfs'])
  expect(await configOf('attic')).toBeUndefined()
  expect((await world.run('storage-add', { ...input, nfs4: true })).state).toBe('succeeded')
})

test('a directory needs its disk to be mounted, unless the user accepts the root disk', async () => {
  world = await openWorld('single-node')
  const input = { type: 'dir', storage: 'usb', path: '/mnt/usb/' }
  expect((await world.run('storage-add', input)).steps[0]?.problem?.key).toBe('storage-add.not-mounted')
  expect(failedChecksOf(await world.plan('storage-add', { ...input, separateDisk: false }))).toEqual([
    'warning storage-add.root-disk',
  ])
  expect((await world.plan('storage-add', { ...input, path: '/etc/pve' })).blocked).toBe(true)
  await expect(world.plan('storage-add', { ...input, path: '/mnt/../etc' })).rejects.toThrow(/path/)
  await expect(world.plan('storage-add', { ...nfs, export: undefined })).rejects.toThrow(/export/)
})

test('password and key are in no scan result, plan, export, draft, log or audit entry', async () => {
  world = await openWorld('single-node')
  const { file: key, fingerprint } = await world.root.call('createBackupKey', { params })
  const input = { ...pbs, encrypt: true, key }
  const draft = { cluster, draft: 'a'.repeat(16) }
  await world.root.call('saveDraft', { params: draft, body: { runbook: 'storage-add', version: 0, typed: input } })
  const shown = [
    await world.root.call('readDraft', { params: draft }),
    await world.plan('storage-add', input),
    await world.root.call('exportRun', { params, body: { runbook: 'storage-add', input, form: 'shell' } }),
    await world.root.call('exportRun', { params, body: { runbook: 'storage-add', input, form: 'curl' } }),
    await world.run('storage-add', input),
    await world.root.get('/api/audit'),
    world.steward.log(),
  ]
  expect(await configOf('attic')).toMatchObject({ 'encryption-key': fingerprint })
  expect(JSON.stringify(shown)).not.toContain('horse')
  expect(JSON.stringify(shown)).not.toContain(JSON.parse(key).data)
})

test('a key is a problem until it is saved, is never deleted by Undo, and a new key is a problem again', async () => {
  world = await openWorld('single-node')
  const add = async () =>
    world.run('storage-add', {
      ...pbs,
      encrypt: true,
      key: (await world.root.call('createBackupKey', { params })).file,
    })
  expect((await add()).may.undo).toBe(false)
  const first = await waitForProblem(world, 'backup-key-not-saved')
  await world.root.call('markFinding', { params, body: { id: first.id, reason: 'in the safe' } })

  const plan = await world.plan('storage-remove', { storage: 'attic' })
  expect(plan).toMatchObject({
    confirm: 'attic',
    impact: { data: 'lost' },
    declares: { key: 'storage-remove.declaration' },
  })
  expect((await world.run('storage-remove', { storage: 'attic' }, { confirm: 'attic' })).state).toBe('succeeded')

  await add()
  const second = await eventually(async () => {
    const { rows } = await world.root.call('listFindings', { params })
    return rows.find(({ rule, id }) => rule === first.rule && id !== first.id)
  }, 'the problem of the new key')
  expect(second.onPurpose).toBeNull()
})

test('Undo keeps a storage that a job has begun to use', async () => {
  world = await openWorld('single-node')
  const { id } = await world.run('storage-add', nfs)
  await world.run('backup-job-create', { storage: 'attic', time: '02:30' })
  expect(JSON.stringify(await undo(id))).toContain('storage-add.undo-in-use')
  expect(await configOf('attic')).toBeDefined()
})

const used = {
  nodes: [{ name: 'pve' }],
  storages: [
    thin,
    {
      ...nas,
      config: {
        server: '192.168.1.5',
        export: '/volume1/pve',
        bwlimit: 'restore=5000',
        'prune-backups': 'keep-daily=7,keep-hourly=2',
      },
      volumes: [
        {
          name: 'backup/vzdump-qemu-102-2026_01_01-02_30_00.vma.zst',
          content: 'backup',
          format: 'vma.zst',
          size: gib,
          vmid: 102,
        },
      ],
    },
  ],
  guests: [{ vmid: 101, node: 'pve', config: { name: 'web', scsi1: 'nas:101/vm-101-disk-1.qcow2,size=8G' } }],
  jobs: [{ id: 'nightly', schedule: '02:30', storage: 'nas', all: true }],
}

test('an edit keeps all other options, and warns of what it breaks', async () => {
  world = await openWorldOf(used)
  const warnings = async (input: object) =>
    failedChecksOf(await world.plan('storage-edit', { storage: 'nas', ...input }))
  expect(await warnings({ 'keep-daily': 3 })).toEqual(['warning storage-edit.keeps-less'])
  expect(await warnings({ enabled: false })).toEqual([
    'warning storage-edit.guests-excluded',
    'warning storage-edit.jobs-excluded',
  ])
  expect(await warnings({ password })).toEqual(['block storage-edit.unsupported'])

  const run = await world.run(
    'storage-edit',
    { storage: 'nas', 'keep-daily': null, 'keep-weekly': 4 },
    { confirm: 'nas' },
  )
  expect(await configOf('nas')).toMatchObject({
    bwlimit: 'restore=5000',
    'prune-backups': 'keep-hourly=2,keep-weekly=4',
  })
  await undo(run.id)
  expect(await configOf('nas')).toMatchObject({ 'prune-backups': 'keep-daily=7,keep-hourly=2' })
})

test('a wrong new password does not count as done', async () => {
  world = await openWorld('single-node')
  await world.run('storage-add', pbs)
  expect((await world.run('storage-edit', { storage: 'attic', password: 'wrong' })).state).toBe('needs-attention')
})

test('the plan of a removal names the guests, jobs and backups', async () => {
  world = await openWorldOf(used)
  const plan = await world.plan('storage-remove', { storage: 'nas' })
  expect(checkOf(plan, 'storage-remove.guests')?.says.params).toMatchObject({ names: 'web (101)' })
  expect(checkOf(plan, 'storage-remove.jobs')?.says.params).toMatchObject({ names: 'nightly' })
  expect(checkOf(plan, 'storage-remove.backups')?.says.params).toMatchObject({ count: 1, names: '102' })
})

test('an auditor can neither scan nor change storages', async () => {
  world = await openWorld('healthy')
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const scan = { params: { cluster, node: 'ash' }, body: { type: 'nfs', server: nfs.server } } as const
  expect((await auditor.refusal('scanStorage', scan)).code).toBe('pve-refused')
  expect((await auditor.call('listRunbooks', { params })).filter((id) => /^(storage|replication)-/.test(id))).toEqual(
    [],
  )
  expect((await world.plan('storage-add', nfs, auditor)).blocked).toBe(true)
  expect((await world.plan('storage-remove', { storage: 'nas' }, auditor)).blocked).toBe(true)
})

test('a plan is blocked by a storage that PVE still lists as available, and its error opens the problem', async () => {
  world = await openWorld('single-node')
  const { rows } = await world.root.call('listGuests', { params })
  const vmid = rows.find(({ state, kind }) => state === 'running' && kind === 'qemu')?.vmid
  await world.simulator.event('storage-offline', { storage: 'local-lvm' })
  const plan = await world.plan('guest-snapshot', { vmid, name: 'before' })
  expect(failedChecksOf(plan)).toContain('block safety.storage-error')
  await waitForProblem(world, 'storage-unavailable')
  const problems = (await world.root.call('listFindings', { params })).rows
  expect(problems.find(({ rule }) => rule === 'storage-unavailable')?.params['error']).toBe(
    "storage 'local-lvm' is not online",
  )
})
