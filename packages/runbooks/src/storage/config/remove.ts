import type { RunCheck } from '@steward/contracts'
import { isPveTrue, shortFingerprint } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, offering, ok, warn } from '../../define-runbook.ts'
import { storage as storageField } from '../../form/fields.ts'
import type { PveReader, StorageConfigNow } from '../../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../../reader/errors.ts'
import { defineOperation } from '../../resource/operations.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { nodeListOf, nodesServed, readNodeStates } from './node-checks.ts'
import { findStorageConfig, storageResource } from './resource.ts'
import { readStorageUsers, uncheckedJobChecks, type StorageUsers } from './users.ts'

const Input = z.object({ storage: storageField() })
type Readings = StorageUsers & {
  config: StorageConfigNow | null
  /** The owner of each backup on the storage; null if the backups could not be listed. */
  backupOwners: readonly (number | null)[] | null
  /** By VMID, for the owners that still exist. */
  ownerNames: Readonly<Record<string, string>>
}

/** Removes a storage from the configuration. Its data stays, but PVE deletes its password and encryption key. */
export const storageRemove = defineOperation(storageResource, 'remove', {
  input: Input,
  async read({ storage }, pve): Promise<Readings> {
    const config = await findStorageConfig(pve, storage)
    const backupOwners = config && (await readBackupOwners(config, pve))
    const guests = backupOwners?.length ? await pve.access.guests() : []
    return {
      config,
      ...(config ? await readStorageUsers(storage, pve) : { dependents: [], guests: [], jobs: [], uncheckedJobs: [] }),
      backupOwners,
      ownerNames: Object.fromEntries(
        guests.flatMap(({ vmid, name }) => (name && backupOwners?.includes(vmid) ? [[vmid, `${name} (${vmid})`]] : [])),
      ),
    }
  },
  stored: {
    version: 5,
    added: ({ config }: Readings) => ({
      dependents: [],
      ownerNames: {},
      uncheckedJobs: [],
      entry: config?.settings ?? null,
    }),
  },
  title: ({ storage }) => say('storage-remove.title', { storage }),
  checks: ({ storage }, readings) => checksOf(storage, readings),
  confirm: ({ storage }) => storage,
  declaration: (_, { config }) =>
    config?.key ? say('storage-remove.declaration', { key: shortFingerprint(config.key) }) : null,
  steps: ({ storage }, { config }, write) => [
    write({
      ...(config?.key && { deletes: [`encryption-key ${shortFingerprint(config.key)}`] }),
      // The user has only confirmed the loss of this key.
      guard: async (pve) =>
        JSON.stringify(identityOf(await findStorageConfig(pve, storage))) === JSON.stringify(identityOf(config))
          ? null
          : say('storage-remove.changed', { storage }),
      undo: { notPossible: say('storage-remove.no-undo') },
    }),
  ],
  impact: (_, { config, guests }) => ({
    downtime: guests.length > 0 ? 'maybe' : 'none',
    data: config?.key ? 'lost' : 'settings',
    says: say(config?.key ? 'storage-remove.impact-key' : 'storage-remove.impact'),
  }),
})

const identityOf = (config: StorageConfigNow | null) => [
  config?.key,
  ...['type', 'server', 'export', 'share', 'datastore', 'path', 'pool'].map((key) => config?.settings[key]),
]

async function readBackupOwners({ id, settings }: StorageConfigNow, pve: PveReader): Promise<Readings['backupOwners']> {
  if (!settings['content']?.split(',').includes('backup')) return []
  if (isPveTrue(settings['disable'])) return null
  const owners: (number | null)[] = []
  try {
    for (const { name: node, online } of nodesServed(await readNodeStates(pve), nodeListOf(settings))) {
      // Listing an unavailable share can block the node, and such a storage is the one most often removed.
      const row = online ? (await pve.storage.on(node)).find(({ storage }) => storage === id) : undefined
      if (!row?.active) {
        if (isPveTrue(settings['shared'])) continue
        return null
      }
      const found = (await pve.storage.files({ node, storage: id, content: 'backup' })).map(({ vmid }) => vmid)
      if (row.shared) return found
      owners.push(...found)
    }
  } catch (error) {
    if (error instanceof ReadRefused || error instanceof PveUnreachable) return null
    throw error
  }
  return isPveTrue(settings['shared']) ? null : owners
}

function checksOf(storage: string, readings: Readings): RunCheck[] {
  const { config, dependents, guests } = readings
  return listChecks(
    // PVE always adds it again (pve-storage: src/PVE/Storage/Plugin.pm, parse_config).
    storage === 'local' && block('local', say('storage-remove.local')),
    dependents.map(({ id, through }) =>
      // PVE refuses to remove a base (pve-storage: src/PVE/API2/Storage/Config.pm).
      through === 'base'
        ? block(`dependent-${id}`, say('storage-remove.is-base', { storage, other: id }))
        : warn(`dependent-${id}`, say('storage-remove.dependents', { storage, other: id })),
    ),
    guests.length > 0
      ? {
          ...warn('guests', say('storage-remove.guests', { storage, names: listNames(guests) })),
          ...offering('retire-storage'),
        }
      : ok('guests', say('storage-remove.no-guests', { storage })),
    jobChecks(storage, readings),
    backupChecks(storage, readings),
    config?.key && warn('key', say('storage-remove.key', { storage, key: shortFingerprint(config.key) })),
  )
}

function jobChecks(storage: string, { jobs, uncheckedJobs }: StorageUsers): RunCheck[] {
  if (jobs === null) return [warn('jobs', say('storage-remove.jobs-unread'))]
  const warnings = listChecks(
    jobs.length > 0 && {
      ...warn('jobs', say('storage-remove.jobs', { names: listNames(jobs) })),
      ...offering('retire-storage'),
    },
    uncheckedJobChecks(uncheckedJobs),
  )
  return warnings.length > 0 ? warnings : [ok('jobs', say('storage-remove.no-jobs', { storage }))]
}

function backupChecks(storage: string, { backupOwners: owners, ownerNames }: Readings): RunCheck[] {
  if (owners === null) return [warn('backups', say('storage-remove.backups-unread', { storage }))]
  if (owners.length === 0) return []
  const vmids = [...new Set(owners)].filter((vmid) => vmid !== null).toSorted((a, b) => a - b)
  return [
    warn(
      'backups',
      say('storage-remove.backups', {
        count: owners.length,
        names: listNames(vmids.map((vmid) => ownerNames[vmid] ?? String(vmid))),
      }),
    ),
  ]
}
