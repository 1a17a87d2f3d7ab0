import {
  backupJobSelection,
  guestsOfBackupJob,
  isPveTrue,
  parseExcludedPaths,
  parseProperty,
  parseWithDefaultKey,
  type StoredSettings,
} from '@steward/pve-format'
import * as z from 'zod'
import type { Permission } from '../define-runbook.ts'
import type { ListedGuest, PveReader } from '../pve-reader.ts'
import { withEdits, type SettingEdits } from '../resource/entries.ts'
import type { EntryReadings } from '../resource/operations.ts'

export type Options = StoredSettings

/** Jobs of the old vzdump.cron have ids with a colon. */
export const JobId = z.string().regex(/^[A-Za-z0-9][\w:.-]{0,99}$/)

export const jobName = ({ id }: { id: string }, { entry }: Partial<EntryReadings>): string =>
  entry?.['comment']?.trim() || id

export const optionsOf = ({ entry }: Pick<EntryReadings, 'entry'>): Options => entry ?? {}

/**
 * The storage on which PVE checks permissions, whatever vzdump.conf says (pve-manager: PVE/VZDump.pm,
 * get_storage_param). null for a job that writes to a directory.
 */
export const aclStorageOf = (options: Options): string | null =>
  options['storage'] ?? ('dumpdir' in options ? null : 'local')

/** A node's defaults for a job with these options; null if they cannot be read. */
export function readDefaults({ storage }: Options, node: string, pve: PveReader): Promise<Options | null> {
  return pve.backup.defaults({ node, ...(storage !== undefined && { storage }) })
}

/** The options with which a node runs a job (pve-manager: PVE/VZDump.pm, new). */
export const withDefaults = (options: Options, defaults: Options | null = null): Options => ({
  ...withEdits(defaults ?? {}, 'storage' in options || 'dumpdir' in options ? { storage: null, dumpdir: null } : {}),
  ...options,
})

const selectionIn = ({ all, exclude, pool, vmid, node }: Options) => ({
  all: Number(all),
  exclude,
  pool,
  vmid,
  node,
})
export const selectionOf = (options: Options) => backupJobSelection(selectionIn(options))
export const selectedGuests = (options: Options, guests: readonly ListedGuest[]): ListedGuest[] =>
  guestsOfBackupJob(selectionIn(options), guests)

/** null if fleecing is off. PVE's list of jobs has the option as an object. */
export function fleecingStorageOf(fleecing: unknown): string | null {
  const line =
    typeof fleecing === 'string'
      ? fleecing
      : Object.entries(fleecing ?? {})
          .map((option) => option.join('='))
          .join()
  const { value, options } = parseWithDefaultKey(line, 'enabled')
  return isPveTrue(value) ? (options['storage'] ?? null) : null
}

/** PVE asks for this whenever the option is sent, even if fleecing is off (assert_param_permission_common). */
export function fleecingPermissions(fleecing = ''): Permission[] {
  const { storage } = parseProperty(fleecing).options
  return storage ? [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }] : []
}

/** pve-manager: PVE/API2/Backup.pm, assert_param_permission_common */
export const isRootOnlyOption = (key: string): boolean => ['script', 'tmpdir', 'dumpdir'].includes(key)

/** PVE only accepts these options in a call that also has the storage. */
export const needsStorageOption = (key: string): boolean => key === 'notes-template' || key === 'protected'

/** PVE generates IDs that it does not accept for a new job (pve-manager: PVE/API2/Backup.pm, create_job). */
export const acceptedJobId = (id: string): string =>
  /^[a-z][\w-]+$/i.test(id) ? id : `backup-${id.replaceAll(/[^\w-]/g, '-')}`.slice(0, 50)

/** Options as a call takes them: the excluded paths are an array. */
export function toJobCall<Values extends SettingEdits>(values: Values): { values: Values; lists?: string[] } {
  const paths = values['exclude-path']
  return paths
    ? { values: { ...values, 'exclude-path': parseExcludedPaths(paths).join('\n') }, lists: ['exclude-path'] }
    : { values }
}

/** Earlier readings had the job under another name, with its arrays as lines. */
export const storedJobReadings = {
  version: 2,
  added({ job }: { job: { options: Options; lists: readonly string[] } | null }): Pick<EntryReadings, 'entry'> {
    const arrays = job?.lists.map((key) => [key, JSON.stringify(job.options[key]?.split('\n'))]) ?? []
    return { entry: job && { ...job.options, ...Object.fromEntries(arrays) } }
  },
}
