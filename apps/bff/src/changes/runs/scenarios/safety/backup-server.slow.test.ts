import { afterEach, expect, test } from 'vitest'
import { eventually, passTime, pauseWhen } from '../../../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, gib, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())

const backupServer = {
  accounts: {
    'append@pbs': { role: 'DatastoreBackup' },
    'tenant@pbs': { role: 'DatastorePowerUser', namespace: 'tenant' },
  },
  namespaces: ['tenant'],
}
const place = { server: 'pbs.example.org', datastore: 'main' }
const volumes = [21, 22].map((day) => ({
  name: `backup/vm/101/2026-12-${day}T02:00:00Z`,
  age: (23 - day) * 86_400,
  content: 'backup',
  format: 'pbs-vm',
  size: 32 * gib,
  vmid: 101,
}))
const oldest = { node: 'pve', volid: `pbs:${volumes[0]?.name}` }

async function open(config: object) {
  const server = { id: 'pbs', type: 'pbs', content: 'backup', total: 100 * gib, used: 80 * gib }
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [thin, { ...server, config: { ...place, ...config }, backupServer, volumes }],
    guests: [{ vmid: 101, name: 'files', node: 'pve', run: 'stopped' }],
  })
}
const listed = async () => (await world.root.call('listBackups', { params: { cluster, vmid: '101' } })).rows
const serverRow = async () =>
  (await world.root.call('listStorages', { params })).rows.find(({ storage }) => storage === 'pbs')
const readSpace = () => world.root.call('readSpace', { params: { cluster, node: 'pve' }, query: { storage: 'pbs' } })

test('an account that may not prune makes and protects backups, and is told where to delete them', async () => {
  await open({ username: 'append@pbs', 'prune-backups': 'keep-last=1' })
  const prune = { node: 'pve', storage: 'pbs', 'keep-last': 1, 'keep-daily': 0, 'keep-weekly': 0 }
  expect(failedChecksOf(await world.plan('backup-prune', prune))).toEqual(['block prune.refused'])
  expect(failedChecksOf(await world.plan('backup-delete', oldest))).toEqual(['block prune.refused'])
  expect((await readSpace()).notes.map(({ key }) => key)).toContain('prune.refused')

  expect((await world.run('backup-protect', oldest)).state).toBe('succeeded')
  expect((await world.run('guest-backup', { vmid: 101, storage: 'pbs' })).state).toBe('succeeded')
  await eventually(async () => (await listed()).length === 3, 'the new backup beside both old ones')
})

test('an account for one namespace has no known free space, and prunes its own backups', async () => {
  await open({ username: 'tenant@pbs', namespace: 'tenant' })
  expect(await serverRow()).toMatchObject({ state: 'available', used: null, max: null, free: null })
  expect(failedChecksOf(await world.plan('guest-backup', { vmid: 101, storage: 'pbs' }))).toEqual([])
  await expect(readSpace()).rejects.toThrow('does not report its size')

  await world.run(
    'backup-prune',
    { node: 'pve', storage: 'pbs', 'keep-last': 1, 'keep-daily': 0, 'keep-weekly': 0 },
    { confirm: 'pbs' },
  )
  await eventually(async () => (await listed()).length === 1, 'the older backup to go')
})

test('a backup is as large as its disks, but takes only its new blocks, and deleting one frees nothing yet', async () => {
  await open({})
  const { used } = await readSpace()
  await world.run('guest-backup', { vmid: 101, storage: 'pbs' })
  await eventually(async () => (await listed()).length === 3, 'the new backup')
  const after = (await readSpace()).used
  expect(after).toBeGreaterThan(used)
  expect(after - used).toBeLessThan(((await listed())[0]?.bytes ?? 0) / 50)

  await world.run('backup-delete', oldest, { confirm: 'files' })
  expect((await readSpace()).used).toBe(after)
})

test('a storage is not added as working with a namespace that does not exist', async () => {
  await open({})
  const input = { ...place, type: 'pbs', storage: 'typo', username: 'root@pam', password: 'secret', namespace: 'typo' }
  const { id } = await world.start('storage-add', input)
  expect(await world.settled(id)).toMatchObject({
    state: 'needs-attention',
    problem: { key: 'storage-config.inactive', params: { reason: 'error listing snapshots - 400 Bad Request' } },
  })
})

test('a restore test that loses the server blames no backup, and unprotects it when the server is back', async () => {
  await open({})
  await world.root.call('createRestoreTestToken', { params })
  const { id } = await world.start('restore-test', { vmid: 101 })
  const stepOf = async (name: string) => (await world.read(id)).steps.find((step) => step.id === name)
  await pauseWhen(async () => (await stepOf('restore'))?.upid, 'the restore')
  await world.simulator.event('storage-offline', { storage: 'pbs' })
  await eventually(
    async () => JSON.stringify(await stepOf('unprotect')).includes('restore-test.waits-for-storage'),
    'the wait for the server',
  )
  await world.simulator.event('storage-offline', { storage: 'pbs', on: false })
  await passTime(world, 60)

  expect((await world.settled(id)).problem?.key).toBe('restore-test.not-restored')
  expect((await stepOf('unprotect'))?.state).toBe('done')
  await eventually(async () => (await listed()).length === 2, 'the list')
  expect((await listed()).filter((backup) => backup.isProtected || backup.failedRestoreTest)).toEqual([])
})
