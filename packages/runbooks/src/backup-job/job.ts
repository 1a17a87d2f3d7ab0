import type { RunCheck, RunSubject } from '@steward/contracts'
import { backupJobSelection, guestsOfBackupJob, parseProperty } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct, type PveAct } from '../acts.ts'
import { block, listChecks, type Permission } from '../define-runbook.ts'
import type { JobOptions, ListedGuest, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'

export type Options = JobOptions['options']
/** null removes an option. */
export type OptionChanges = Readonly<Record<string, string | null>>
export type JobReadings = { job: JobOptions | null; quorate: boolean | null }

/** Jobs of the old vzdump.cron have ids with a colon. */
export const JobId = z.string().regex(/^[A-Za-z0-9][\w:.-]{0,99}$/)

/** The same subject as for reverting a job's settings. */
export const jobSubject = ({ id }: { id: string }): RunSubject => ({ kind: 'cluster', id: `job ${id}` })

export async function readJob(id: string, pve: PveReader): Promise<JobReadings> {
  const [job, quorate] = await Promise.all([pve.backup.job(id), pve.cluster.quorate()])
  return { job, quorate }
}

export const jobName = ({ id }: { id: string }, { job }: Partial<JobReadings>): string =>
  job?.options['comment']?.trim() || id

export const jobChecks = ({ id }: { id: string }, readings: JobReadings): RunCheck[] =>
  listChecks(!readings.job && block('job', say('job.not-found', { id })), quorateCheck(readings))

export const optionsOf = ({ job }: Pick<JobReadings, 'job'>): Options => job?.options ?? {}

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
  ...withChanges(defaults ?? {}, 'storage' in options || 'dumpdir' in options ? { storage: null, dumpdir: null } : {}),
  ...options,
})

const selectionIn = ({ all, exclude, pool, vmid, node }: Options) => ({ all: Number(all), exclude, pool, vmid, node })
export const selectionOf = (options: Options) => backupJobSelection(selectionIn(options))
export const selectedGuests = (options: Options, guests: readonly ListedGuest[]): ListedGuest[] =>
  guestsOfBackupJob(selectionIn(options), guests)

export const withChanges = (options: Options, changes: OptionChanges): Options =>
  Object.fromEntries(
    Object.entries({ ...options, ...changes }).filter((entry): entry is [string, string] => entry[1] !== null),
  )

/** pve-manager: PVE/API2/Backup.pm, assert_param_permission_common */
export const hasRootOnlyOption = (options: Options): boolean =>
  ['script', 'tmpdir', 'dumpdir'].some((key) => key in options)

/** PVE asks for this whenever the option is sent, even if fleecing is off (assert_param_permission_common). */
export function fleecingPermissions(fleecing = ''): Permission[] {
  const { storage } = parseProperty(fleecing).options
  return storage ? [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }] : []
}

/** A job deletes old backups, so PVE asks for that permission on its old and its new storage. */
export const updatePermissions = (before: Options, changes: OptionChanges): Permission[] => [
  ...[...new Set([before, withChanges(before, changes)].flatMap((options) => aclStorageOf(options) ?? []))].map(
    (storage) => ({ path: `/storage/${storage}`, privilege: 'Datastore.Allocate' }),
  ),
  ...(changes['pool'] ? [{ path: `/pool/${changes['pool']}`, privilege: 'VM.Backup' }] : []),
]

/** Sends only these options, so that PVE keeps all others. */
export function updateJobStep(id: string, options: Options, changes: OptionChanges): Step {
  const keys = Object.keys(changes)
  const pick = (from: Options): OptionChanges => Object.fromEntries(keys.map((key) => [key, from[key] ?? null]))
  const before = pick(options)
  const now = async (pve: PveReader) => pick((await pve.backup.job(id))?.options ?? {})
  const differing = async (pve: PveReader, wanted: OptionChanges) => {
    const current = await now(pve)
    return keys.filter((key) => current[key] !== wanted[key])
  }
  const verify = (wanted: OptionChanges) => async (pve: PveReader) => {
    const wrong = await differing(pve, wanted)
    return wrong.length === 0 ? null : say('job.differs', { options: wrong.join(', ') })
  }
  const act = (wanted: OptionChanges): PveAct => {
    const removed = keys.filter((key) => wanted[key] === null && before[key] !== changes[key])
    return pveshAct(
      'PUT /cluster/backup/{id}',
      { id },
      {
        node: null,
        parameters: { ...withChanges({}, wanted), ...(removed.length > 0 && { delete: removed.join() }) },
        asRoot: 'dumpdir' in options,
      },
    )
  }
  return {
    id: 'update',
    title: say('job.update-step'),
    act: act(changes),
    change: keys
      .map((what) => ({ what, from: before[what] ?? null, to: changes[what] ?? null }))
      .filter(({ from, to }) => from !== to),
    isAlreadyDone: async (pve) => (await differing(pve, changes)).length === 0,
    // PVE has no digest for jobs, and a list of guests is replaced as a whole.
    guard: async (pve) => ((await differing(pve, before)).length > 0 ? say('job.edited-meanwhile') : null),
    verify: verify(changes),
    atomic: true,
    undo: {
      says: say('job.update-undo'),
      act: () => act(before),
      verify: verify(before),
      overwrites: { now, wrote: changes, back: () => before },
    },
  }
}
