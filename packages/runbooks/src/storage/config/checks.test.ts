import { noQuorum } from '../../testing/rows.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { testChecks, testGuard, testUndoGuard, type Row } from '../../testing/tables.ts'

const configured = (settings: object, key: string | null = null, id = 'vault'): Situation => ({
  storageConfigs: [{ id, settings: { type: 'pbs', ...settings }, key }],
})

const add: Situation = { input: { type: 'dir', storage: 'vault', path: '/mnt/vault', nodes: ['alder'] } }
const unknownNode: Row = [
  'a node does not exist',
  { input: { nodes: ['alder', 'elm'] } },
  'storage-config.nodes-unknown',
]

testChecks('storage-add', add, [
  noQuorum,
  unknownNode,
  ['the ID is taken', configured({}), 'storage-add.taken'],
  ['none of its nodes is online', { alder: { online: false } }, 'storage-add.no-node'],
  ['the path is in a system directory', { input: { path: '/etc/pve' } }, 'storage-add.system-directory'],
  ['the path is a system directory', { input: { path: '/tmp' } }, 'storage-add.system-directory'],
])

testUndoGuard('storage-add', 'create', { ...add, atStep: configured({}) }, [
  ['the storage gets an encryption key', configured({}, 'aa:bb'), 'storage-add.undo-key'],
  ['a guest uses it', { 'storage.guestsOn': ['web'] }, 'storage-add.undo-in-use'],
  ['a backup job uses it', { jobs: { nightly: { storage: 'vault' } } }, 'storage-add.undo-in-use'],
])

const existing: Situation = { input: { storage: 'vault' }, ...configured({}) }
const edit = combine(existing, { input: { username: 'new@pbs' } })

const missing: Row = ['the storage does not exist', { storageConfigs: [] }, 'storage-config.missing']

testChecks('storage-edit', edit, [
  noQuorum,
  missing,
  unknownNode,
  ['its type lacks the setting', configured({ type: 'dir' }), 'storage-edit.unsupported'],
  ['its type cannot hold the content', { input: { content: ['images'] } }, 'storage-edit.unsupported'],
])

testGuard('storage-edit', 'write', edit, [
  ['the setting is edited', configured({ username: 'other@pbs' }), 'put-back.changed'],
  ['the storage is removed', { storageConfigs: [] }, 'put-back.changed'],
])

testChecks('storage-remove', existing, [
  noQuorum,
  missing,
  [
    'an LVM is based on it',
    {
      storageConfigs: [
        { id: 'vault', settings: { type: 'iscsi' }, key: null },
        { id: 'disks', settings: { type: 'lvm', base: 'vault:0.0.1.scsi-36' }, key: null },
      ],
    },
    'storage-remove.is-base',
  ],
  ['it is local', { input: { storage: 'local' }, ...configured({}, null, 'local') }, 'storage-remove.local'],
])

testGuard('storage-remove', 'remove', existing, [
  ['the storage gets an encryption key', configured({}, 'aa:bb'), 'storage-remove.changed'],
  ...['type', 'server', 'export', 'share', 'datastore', 'path', 'pool'].map((key): Row => [
    `it has another ${key}`,
    configured({ [key]: 'other' }),
    'storage-remove.changed',
  ]),
])
