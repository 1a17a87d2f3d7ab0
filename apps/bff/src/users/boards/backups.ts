import type { GuestRow } from '@steward/contracts'
import type { BackupJob } from '@steward/pve-format'
import type { PveApi } from '@steward/pve-client'
import type { RenumberedGuest } from '../../changes/runs/renumbered.ts'
import type { FinishedBackupTask } from '../../pve/readers/round-results.ts'
import { readFinishedBackupTasks } from '../../pve/readers/rounds/backup-tasks.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { BoardClusterState } from './cluster-state.ts'

/** `okAt`: end of the last successful backup; `isOk`: whether the newest one succeeded. */
export type TileBackupStatus = { okAt: number | null; isOk: boolean }
export type BackupJobStatus = { state: 'works' | 'broken' | 'off' | 'unknown'; okAt: number | null }
export type ClusterBackupStatus = {
  guests: ReadonlyMap<string, TileBackupStatus>
  jobs: ReadonlyMap<string, BackupJobStatus>
}

/** A cluster's backups, as far as they are known; null: not yet. PVE is asked only while a board is open. */
export type BackupWatch = (cluster: string) => ClusterBackupStatus | null

const everySec = 300
/** Readings older than this could hide a missed nightly backup. */
const freshSec = 3 * 3600
/** A job with many guests takes hours, and may have to wait for another. */
const lateSec = 12 * 3600

type Deps = {
  clock: Clock
  log: Log
  reader: (cluster: string) => PveApi | null
  seen: (cluster: string) => BoardClusterState | null
  /** Earlier backup tasks belong to a former guest with this VMID. */
  ownSince?: (cluster: string, vmid: number) => number
  renumbered?: (cluster: string) => Promise<readonly RenumberedGuest[]>
}
type Known = {
  backups: ClusterBackupStatus | null
  readAt: number
  askedAt: number
  runs: readonly FinishedBackupTask[]
}

/** The reading token does not see the archives, so the tasks are read. */
export function createBackupWatch({ clock, log, reader, seen, renumbered, ownSince = () => 0 }: Deps): BackupWatch {
  const known = new Map<string, Known>()

  async function read(cluster: string, one: Known) {
    const [api, clusterState] = [reader(cluster), seen(cluster)]
    if (!api || !clusterState) return
    const guests = new Map<string, TileBackupStatus>()
    const nodes = [...clusterState.nodes.values()].filter(({ state }) => state === 'online')
    const runs: FinishedBackupTask[] = []
    const moved = (await renumbered?.(cluster)) ?? []
    for (const { name } of nodes)
      runs.push(...(await readFinishedBackupTasks(api, name, { known: one.runs, renumbered: moved })))
    for (const { results, startedAt, at } of runs)
      note(guests, new Map([...results].filter(([vmid]) => startedAt >= ownSince(cluster, Number(vmid)))), at)
    const jobs = new Map<string, BackupJobStatus>()
    for (const job of (await api.call('clusterBackup', {})).data)
      jobs.set(
        job.id,
        await jobNow(api, job, { guests, all: [...clusterState.guests.values()], now: unixSeconds(clock) }),
      )
    Object.assign(one, { backups: { guests, jobs }, readAt: unixSeconds(clock), runs })
  }

  return (cluster) => {
    const now = unixSeconds(clock)
    const one = known.get(cluster) ?? { backups: null, readAt: 0, askedAt: 0, runs: [] }
    known.set(cluster, one)
    if (Math.abs(now - one.askedAt) >= everySec) {
      one.askedAt = now
      void read(cluster, one).catch((error: unknown) => log.info({ err: error, cluster }, 'backups could not be read'))
    }
    return Math.abs(now - one.readAt) > freshSec ? null : one.backups
  }
}

/** Runs of several nodes come in any order, and a guest may have moved. */
function note(
  guests: Map<string, TileBackupStatus & { at?: number }>,
  results: FinishedBackupTask['results'],
  at: number,
) {
  for (const [vmid, isOk] of results) {
    const before = guests.get(vmid)
    const isNewest = at >= (before?.at ?? 0)
    const okAt = isOk ? Math.max(at, before?.okAt ?? 0) : (before?.okAt ?? null)
    guests.set(vmid, { okAt, isOk: isNewest ? isOk : (before?.isOk ?? isOk), at: Math.max(at, before?.at ?? 0) })
  }
}

type Around = { guests: ReadonlyMap<string, TileBackupStatus>; all: readonly GuestRow[]; now: number }

async function jobNow(api: PveApi, job: BackupJob, { guests, all, now }: Around): Promise<BackupJobStatus> {
  const backups = all.flatMap((guest) => (isIn(job, guest) ? (guests.get(guest.id) ?? []) : []))
  const okAt = oldestLastBackupAt(backups)
  if (job.enabled === 0) return { state: 'off', okAt }
  if (okAt === null) return { state: backups.length > 0 ? 'broken' : 'unknown', okAt }
  if (backups.some(({ isOk }) => !isOk)) return { state: 'broken', okAt }
  if (!job.schedule) return { state: 'works', okAt }
  const { data } = await api.call('scheduleAnalyze', { schedule: job.schedule, starttime: okAt, iterations: 1 })
  const due = data[0]?.timestamp ?? now
  return { state: due + lateSec < now ? 'broken' : 'works', okAt }
}

function isIn({ all, vmid, exclude, pool, node }: BackupJob, guest: GuestRow): boolean {
  const names = (list = '') => list.split(/[,; ]+/).includes(guest.id)
  if (node !== undefined && guest.node !== node) return false
  if (pool !== undefined) return guest.pool === pool
  return all ? !names(exclude) : names(vmid)
}

/** The time of the oldest last backup of several objects; null if one of them has none. */
export function oldestLastBackupAt(backups: readonly { okAt: number | null }[]): number | null {
  const times = backups.map(({ okAt }) => okAt ?? 0)
  return times.length === 0 || times.includes(0) ? null : Math.min(...times)
}
