import { testWrite } from '../../testing/writes.ts'
import { planIn, plannedCalls } from '../../testing/tables.ts'
import { testCalls, testWarnings } from '../../testing/step-tables.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { password } from '../../testing/samples.ts'
import { expect, test } from 'vitest'

const location = { type: 'pbs', server: 'pbs.example', datastore: 'main' }
const configured = (settings: object, key: string | null = null): Situation => ({
  storageConfigs: [{ id: 'vault', settings: { ...location, ...settings }, key }],
})
const fingerprint = `${'aa:'.repeat(31)}aa`
const add: Situation = {
  input: { ...location, storage: 'vault', username: 'pve@pbs', password, fingerprint, nodes: ['alder', 'beech'] },
}

testWrite('storage-add', 'create', add, {
  sends: `POST /storage storage=vault type=pbs server=pbs.example datastore=main content=backup username=pve@pbs password=<secret> fingerprint=${fingerprint} nodes=alder`,
  done: configured({}),
  notDone: {
    'the ID is of another server': configured({ server: 'other.example' }),
    'it is of another namespace': configured({ namespace: 'other' }),
  },
  undo: 'DELETE /storage/vault',
})
testWrite('storage-add', 'widen', add, {
  sends: 'PUT /storage/vault nodes=alder,beech',
  done: configured({ nodes: 'alder,beech' }),
  notDone: { 'all nodes have it': configured({}) },
})
test('encryption without a key is refused', async () => {
  await expect(planIn('storage-add', combine(add, { input: { encrypt: true } }))).rejects.toMatchObject({
    issues: [{ path: ['key'] }],
  })
})

const keeping = (rules: string) => configured({ 'prune-backups': rules })
const existing: Situation = { input: { storage: 'vault' }, ...keeping('keep-last=3,keep-yearly=2') }
const shorter = combine(existing, { input: { 'keep-last': 1 } })
const put = 'PUT /storage/vault prune-backups='
testWrite('storage-edit', 'write', shorter, {
  sends: `${put}keep-last=1,keep-yearly=2`,
  done: keeping('keep-last=1,keep-yearly=2'),
  undo: `${put}keep-last=3,keep-yearly=2`,
  laterEdit: keeping('keep-all=1'),
})
testCalls('storage-edit', existing, [
  ['all rules are cleared', { input: { 'keep-last': 0, 'keep-yearly': null } }, [`${put}keep-all=1`]],
  [
    'each period has a rule',
    { input: { 'keep-hourly': 4, 'keep-daily': 5, 'keep-weekly': 6, 'keep-monthly': 7 } },
    [`${put}keep-daily=5,keep-hourly=4,keep-last=3,keep-monthly=7,keep-weekly=6,keep-yearly=2`],
  ],
])
testWarnings('storage-edit', existing, [['fewer backups are kept', shorter, 'storage-edit.keeps-less']])
test('a shorter retention counts as a loss of backups', async () => {
  expect((await planIn('storage-edit', shorter)).plan.impact.data).toBe('old-backups')
})
test('a password among the mount options is refused, because plans and logs would show it', async () => {
  await expect(
    planIn('storage-edit', combine(existing, { input: { options: 'vers=3,Password=x' } })),
  ).rejects.toMatchObject({ issues: [{ path: ['options'] }] })
})

testWrite('storage-remove', 'remove', existing, { sends: 'DELETE /storage/vault', done: { storageConfigs: [] } })
testWarnings('storage-remove', existing, [
  ['it has an encryption key', configured({}, 'aa:bb'), 'storage-remove.key'],
  ['the jobs cannot be read', { may: () => false }, 'storage-remove.jobs-unread'],
  ['it is disabled', configured({ content: 'backup', disable: '1' }), 'storage-remove.backups-unread'],
  ['it is inactive', configured({ content: 'backup' }), 'storage-remove.backups-unread'],
  ['no node reaches the share', configured({ content: 'backup', shared: '1' }), 'storage-remove.backups-unread'],
])
test('a removal is another plan once the storage has another key', async () => {
  const identityWith = async (key: string) =>
    (await planIn('storage-remove', { ...existing, ...configured({}, key) })).plan.identity
  expect(await identityWith('aa:bb')).not.toBe(await identityWith('cc:dd'))
})

const withDependent: Situation = {
  storageConfigs: [
    { id: 'vault', settings: { type: 'nfs' }, key: null },
    { id: 'weekly', settings: { type: 'dir', path: '/mnt/pve/vault/weekly' }, key: null },
  ],
}
const jobWithDefaultStorage: Situation = {
  jobs: { nightly: { all: '1' } },
  'backup.defaults': { storage: 'vault' },
}
const unreadDefaults: Situation = { ...jobWithDefaultStorage, 'backup.defaults': null }
const replicated: Situation = {
  ...configured({ type: 'zfspool', content: 'images' }),
  'guest.disks': [{ key: 'scsi0', volid: 'vault:vm-101-disk-0' } as never],
  'GET /cluster/replication': [{ id: '101-0', guest: 101, target: 'birch' }],
}
testWarnings('storage-remove', existing, [
  ['another storage lies in it', withDependent, 'storage-remove.dependents'],
  ['vzdump.conf cannot be read', unreadDefaults, 'storage-config.jobs-unchecked'],
  ['vzdump.conf sends a job there', jobWithDefaultStorage, 'storage-remove.jobs'],
])
testWarnings('storage-edit', combine(existing, { input: { nodes: ['alder'] } }), [
  ['a node loses a storage that lies in it', withDependent, 'storage-edit.storages-excluded'],
  [
    'vzdump.conf sends a job there',
    { ...configured({ content: 'backup' }), ...jobWithDefaultStorage },
    'storage-edit.jobs-excluded',
  ],
  [
    'vzdump.conf cannot be read',
    { ...configured({ content: 'backup' }), ...unreadDefaults },
    'storage-config.jobs-unchecked',
  ],
  ['the target of a replication loses it', replicated, 'storage-edit.replications-excluded'],
])

test.each([
  ['aa:bb', 'nas', ['storage-remove.key'], '{"data": "key"}'],
  [null, null, [], '{"data": "key"}'],
  [null, null, ['storage-add.key-unusable'], '{"data": "key", "kdf": {}}'],
])('a new key for a storage that has %s asks to type %s and warns of %j', async (key, confirm, warnings, file) => {
  const situation = {
    input: { storage: 'nas', key: file },
    storageConfigs: [{ id: 'nas', settings: { type: 'pbs' }, key }],
  }
  const { plan } = await planIn('storage-edit', situation)
  expect([plan.confirm, plan.declares?.params?.['key'] ?? null]).toEqual([confirm, key])
  expect(plan.checks.flatMap(({ level, says }) => (level === 'ok' ? [] : says.key))).toEqual(warnings)
  expect(await plannedCalls('storage-edit', situation)).toEqual(['PUT /storage/nas encryption-key=<secret>'])
})

test('a removal names jobs by their description, and the owners of backups by their names', async () => {
  const { plan } = await planIn(
    'storage-remove',
    combine(combine(existing, configured({ content: 'backup' })), {
      'GET /cluster/backup': [{ id: 'backup-5f1c', comment: 'Every night', storage: 'vault' }],
      'storage.on': [{ storage: 'vault', active: true, shared: true }] as never,
      'storage.files': [{ vmid: 101 }, { vmid: 999 }] as never,
    }),
  )
  expect(plan.checks.flatMap(({ says }) => says.params?.['names'] ?? [])).toEqual(['Every night', 'web (101), 999'])
})
