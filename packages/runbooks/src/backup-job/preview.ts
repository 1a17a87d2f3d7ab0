import type { RunCheck, RunImpact } from '@steward/contracts'
import {
  backupLimit,
  backupsToPrune,
  localBackupTime,
  parseRetentionRules,
  suggestCalendarEvent,
} from '@steward/pve-format'
import { block, listChecks, inform, noImpact, ok, warn } from '../define-runbook.ts'
import type { BackupFile, ListedGuest, PveReader } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import { say, timeParameter } from '../say.ts'
import { readDefaults, selectedGuests, withDefaults, type Options } from './job.ts'

/** What the next run of a job does to the existing backups of a guest. */
export type GuestRetention = {
  vmid: number
  name: string
  kept: number
  deleted: string[]
  /** Those of the deleted backups that belong to a former guest with this VMID. */
  former?: string[]
  /** How many backups of such a guest stay. */
  formerKept?: number
  /** The space that the last backup took; not known on a Backup Server. */
  lastBytes: number | null
  /** The job has rules, but the Backup Server refuses to prune. */
  isPruningRefused?: true
  timeZone?: string | null
}

/** How many guests get their own line. More would bury the rest of the plan. */
const maxNamed = 30

export const printRetention = (rules: Readonly<Record<string, number | undefined>>): string =>
  Object.entries(rules)
    .flatMap(([rule, count = 0]) => (count > 0 ? [`${rule}=${count}`] : []))
    .toSorted()
    .join() || 'keep-all=1'

const daysOf = (volids: readonly string[], timeZone?: string | null): string =>
  volids.map((volid) => new Date(localBackupTime(volid, timeZone) * 1000).toISOString().slice(0, 10)).join(', ')

export function scheduleChecks(schedule: string, nextRuns: readonly number[] | null): RunCheck[] {
  if (nextRuns === null) {
    const suggestion = suggestCalendarEvent(schedule)
    const hint = suggestion !== null && suggestion !== schedule && { context: 'suggest', suggestion }
    return [block('schedule', say('job.schedule-invalid', { schedule, ...hint }))]
  }
  const [first, second, third] = nextRuns.map(timeParameter)
  if (first === undefined) return [block('schedule', say('job.schedule-never', { schedule }))]
  // PVE's manual reads `mon..fri 22` as 10 PM, but its parser does not (proxmox-time, parse_time_spec).
  const [, minute] = /(?:^|\s)(\d{1,2})(?: UTC)?$/.exec(schedule) ?? []
  return listChecks(
    inform(
      'schedule',
      second && third ? say('job.next-runs', { first, second, third }) : say('job.next-run', { first }),
    ),
    minute !== undefined && warn('minute', say('job.schedule-minute', { minute })),
  )
}

/**
 * Applies each job's retention as PVE will at its run at `at`, with one result for each job. All jobs must use the same
 * storage. null if its backups cannot be listed.
 */
export async function previewRetention(
  pve: PveReader,
  jobs: readonly { options: Options; guests: readonly ListedGuest[]; at: number }[],
): Promise<GuestRetention[][] | null> {
  const [first] = jobs
  if (!first) return null
  const nodes = new Set(jobs.flatMap(({ guests }) => guests.map(({ node }) => node)))
  try {
    const places = await listPlaces(pve, first.options, nodes)
    // A storage that is off now may be on when the job runs, and is then pruned.
    if (places.size < nodes.size) return null
    const isRefused = await isPruningRefused(pve, jobs, places)
    return jobs.map(({ options, guests, at }) =>
      guests.map(({ vmid, name, node }) => {
        const place = places.get(node)
        const files = place?.files.get(vmid) ?? []
        const own = files.filter(({ former }) => !former)
        const rules = rulesOf(options, place)
        // PVE prunes a VM's backups apart from those of a container that had the same VMID.
        const group = files.filter(({ former, fault }) => former !== 'other-type' && fault !== 'unfinished')
        const timeZone = pve.backup.timeZone(node)
        const deleted = isRefused ? [] : backupsToPrune(rules, group, at, timeZone)
        const former = deleted.filter((id) => !own.some(({ volid }) => volid === id))
        const formerKept = files.length - own.length - former.length
        return {
          vmid,
          name,
          kept: own.length - (deleted.length - former.length),
          deleted,
          ...(former.length > 0 && { former }),
          ...(formerKept > 0 && { formerKept }),
          lastBytes: place?.isBackupServer ? null : (own[0]?.bytes ?? null),
          ...(isRefused && backupLimit(rules) > 0 && { isPruningRefused: true as const }),
          timeZone,
        }
      }),
    )
  } catch (error) {
    if (error instanceof ReadRefused) return null
    throw error
  }
}

type Place = { storage: string; isBackupServer: boolean; defaults: Options; files: ReadonlyMap<number, BackupFile[]> }

function rulesOf(options: Options, place: Place | undefined) {
  const { 'prune-backups': keep, remove } = withDefaults(options, place?.defaults)
  return remove === '0' ? {} : parseRetentionRules(keep)
}

/** The right belongs to the storage's account, so any guest with a backup there shows it. */
async function isPruningRefused(
  pve: PveReader,
  jobs: readonly { options: Options; guests: readonly ListedGuest[] }[],
  places: ReadonlyMap<string, Place>,
): Promise<boolean> {
  const [node, place] = [...places].find(([, { isBackupServer }]) => isBackupServer) ?? []
  if (node === undefined || !place || jobs.every(({ options }) => backupLimit(rulesOf(options, place)) === 0))
    return false
  const selected = jobs.flatMap(({ guests }) => guests.map(({ vmid }) => vmid))
  const vmid = [...selected, ...place.files.keys()].find((other) => place.files.has(other))
  return vmid !== undefined && pve.backup.refusesPruning({ node, storage: place.storage, vmid })
}

/** By node. A shared storage is listed once; nodes that are off or cannot use the storage are left out. */
async function listPlaces(pve: PveReader, options: Options, nodes: ReadonlySet<string>): Promise<Map<string, Place>> {
  const places = new Map<string, Place>()
  const listings = new Map<string, Place['files']>()
  for (const { name: node, isMember } of await pve.cluster.nodes()) {
    const defaults = isMember && nodes.has(node) && (await readDefaults(options, node, pve))
    const storage = defaults && withDefaults(options, defaults)['storage']
    const found = storage && (await pve.storage.on(node)).find((other) => other.storage === storage)
    if (!found || !found.active) continue
    const key = found.shared ? storage : `${node}/${storage}`
    const files = listings.get(key) ?? Map.groupBy(await pve.backup.files({ node, storage }), ({ vmid }) => vmid)
    listings.set(key, files)
    places.set(node, { storage, isBackupServer: found.kind === 'pbs', defaults, files })
  }
  return places
}

export const countDeleted = (guests: readonly GuestRetention[]): number =>
  guests.reduce((sum, { deleted }) => sum + deleted.length, 0)

export const deletedVolumes = (guests: readonly GuestRetention[] | null = null): string[] =>
  guests?.flatMap(({ deleted }) => deleted) ?? []

/** `guests` is null if the storage could not be listed, which does not rule out a deletion. */
export const mayDelete = (guests: readonly GuestRetention[] | null = []): boolean =>
  guests === null || countDeleted(guests) > 0

/** The impact of a change after which a job applies this retention. */
export const retentionImpact = (guests: readonly GuestRetention[] | null = []): RunImpact =>
  mayDelete(guests) ? { ...noImpact, data: 'old-backups', says: guests && say('job.deletion-costs') } : noImpact

/** Leaves out the backups that the job would delete as it is now. */
export function withoutUsual(guests: readonly GuestRetention[], usual: readonly GuestRetention[]): GuestRetention[] {
  const anyway = new Set(deletedVolumes(usual))
  return guests
    .map((guest) => ({ ...guest, deleted: guest.deleted.filter((volid) => !anyway.has(volid)) }))
    .filter(({ deleted }) => deleted.length > 0)
}

/** The retention at the next run of one job, for the guests that it selects or for some others. */
export async function previewNextRun(
  pve: PveReader,
  options: Options,
  guests?: readonly ListedGuest[],
): Promise<GuestRetention[] | null> {
  const [at = pve.now()] = (options['schedule'] && (await pve.backup.nextRuns(options['schedule'], 1))) || []
  const job = { options, guests: guests ?? selectedGuests(options, await pve.backup.guests()), at }
  return (await previewRetention(pve, [job]))?.[0] ?? null
}

/** `usual`: how many backups the next run would delete anyway. Only more than that is worth a warning. */
export function retentionChecks(guests: readonly GuestRetention[] | null, usual = 0): RunCheck[] {
  if (guests === null) return [{ ...warn('retention', say('job.retention-unknown')), unchecked: true }]
  if (guests.some((guest) => guest.isPruningRefused)) return [warn('retention', say('job.pruning-refused'))]
  const count = countDeleted(guests)
  const kept = guests.reduce((sum, guest) => sum + guest.kept + (guest.formerKept ?? 0), 0)
  if (count === 0) return [ok('retention', say('job.retention-none'))]
  return [
    (count > usual ? warn : inform)('retention', say('job.retention', { count, kept })),
    ...guests.flatMap(formerBackupChecks),
  ]
}

export function formerBackupChecks({
  vmid,
  name,
  former = [],
  timeZone,
}: Pick<GuestRetention, 'vmid' | 'name' | 'former' | 'timeZone'>): RunCheck[] {
  if (former.length === 0) return []
  return [
    warn(`former-${vmid}`, say('former.pruned', { vmid, name, count: former.length, days: daysOf(former, timeZone) })),
  ]
}

/** One line for each guest that loses backups of its own. A job only deletes them after it has made a new one. */
export function deletionChecks(
  guests: readonly Omit<GuestRetention, 'lastBytes'>[],
  by: 'job' | 'prune' = 'job',
): RunCheck[] {
  const losing = guests
    .map((guest) => ({ ...guest, deleted: guest.deleted.filter((volid) => !guest.former?.includes(volid)) }))
    .filter(({ deleted }) => deleted.length > 0)
  return listChecks(
    losing.slice(0, maxNamed).map(({ vmid, name, kept, deleted, timeZone }) =>
      warn(
        `deletes-${vmid}`,
        say(by === 'job' ? 'job.replaces' : 'job.deletes', {
          name,
          kept,
          count: deleted.length,
          days: daysOf(deleted, timeZone),
        }),
      ),
    ),
    losing.length > maxNamed && warn('deletes', say('job.deletes-more', { count: losing.length - maxNamed })),
  )
}
