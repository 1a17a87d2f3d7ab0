import { revertibleKeys, storableSettingsOf } from '@steward/pve-format'
import { block } from '../../define-runbook.ts'
import type { PveReader, StorageConfigNow } from '../../pve-reader.ts'
import { defineResource } from '../../resource/define-resource.ts'
import { say } from '../../say.ts'

export const storageResource = defineResource({
  kind: 'storage',
  source: 'pve-storage: src/PVE/API2/Storage/Config.pm, with the hooks of each plugin',
  noun: 'storage',
  path: '/storage',
  entryPath: '/storage/{storage}',
  idKey: 'storage',
  defaults: { disable: '0', shared: '0' },
  digestFrom: 'list',
  privilege: { privilege: 'Datastore.Allocate', on: '/storage', beforeReading: true },
  // Otherwise PVE does not list the storage, and nothing can be verified.
  permissions: ({ id }) => [{ path: `/storage/${id}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }],
  // A new storage may need a password, which versions do not keep.
  revert: { keys: [...revertibleKeys.storage], addsAndRemoves: false },
  subject: (id) => ({ kind: 'storage', id }),
  missingCheck: (storage) => block('storage', say('storage-config.missing', { storage })),
})

/** The storages that the user may see. */
export const readStorageConfigs = async (pve: Pick<PveReader, 'get'>): Promise<StorageConfigNow[]> =>
  (await pve.get('/storage')).map((row) => ({
    id: row.storage,
    settings: storableSettingsOf(row, /^(storage|digest)$/),
    key: row['encryption-key'] ?? null,
  }))

export const findStorageConfig = async (pve: PveReader, storage: string): Promise<StorageConfigNow | null> =>
  (await readStorageConfigs(pve)).find(({ id }) => id === storage) ?? null
