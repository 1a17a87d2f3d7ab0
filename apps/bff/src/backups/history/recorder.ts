import { PveError } from '@steward/pve-client'
import type { RenumberedGuest } from '@steward/runbooks'
import type { BackupHistoryStore, BackupTaskRecord } from '../../data/store/tables/backup-history.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { FinishedBackupTask, RoundResults } from '../../pve/readers/round-results.ts'
import { readBackupLog } from '../readers/backup-tasks.ts'
import { extendPeriod, knownSince, shownHistorySec, toTaskRecord } from '../results/task-records.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'

type Deps = {
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  log: Log
  store: BackupHistoryStore
  clusters: () => readonly Cluster[]
  renumbered: (cluster: string) => Promise<readonly RenumberedGuest[]>
  /** Whether all logs are read at once, regardless of the request budget. */
  isUnpaced: () => boolean
}
type Reading = { value: readonly FinishedBackupTask[]; readAt: number }

const logsPerRound = 15
const keptSec = 60 * 86_400

/**
 * Stores the backup tasks and listings that the reading token's poller has read, and reads the logs that it skips.
 * They are filtered by the viewer's permissions when they are read.
 */
export function createBackupRecorder(deps: Deps) {
  const { clock, log, store, clusters, renumbered, isUnpaced } = deps
  deps.onClusterRemoved((cluster) => store.forget(cluster))
  /** Readings that need no more work. A node is read again after each backup, and every few hours. */
  const done = new WeakSet<Reading>()
  const begun = new WeakSet<Reading>()
  const saved = new WeakMap<Cluster, { jobs: unknown; version: number; text: string }>()
  const busy = new WeakSet<Cluster>()
  // A removed cluster's data must not come back under an id that the next cluster may get.
  const isConnected = (cluster: Cluster) => clusters().includes(cluster)

  /** Returns how many logs it has requested. */
  async function recordTasks(cluster: Cluster, node: string, reading: Reading, maxLogs: number): Promise<number> {
    const { id } = cluster.record
    const stored = await store.taskIds(id, node)
    const since = unixSeconds(clock) - shownHistorySec
    const fresh = reading.value.filter(
      ({ upid, startedAt, log }) =>
        (log !== null || startedAt >= since) && startedAt >= unixSeconds(clock) - keptSec && !stored.has(upid),
    )
    const unread = fresh.filter(({ log }) => log === null)
    const records = fresh.filter(({ log }) => log !== null).map((task) => toTaskRecord(node, task))
    const selected = unread.slice(0, maxLogs)
    const read = await readLogs(cluster, node, selected)
    if (!isConnected(cluster)) return selected.length
    await store.saveTasks(id, [...records, ...read])
    share(cluster, [...records, ...read])
    for (const { upid } of read) stored.add(upid)
    const from = knownSince(reading.value, (upid) => stored.has(upid))
    const before = (await store.periods(id)).get(node)
    await store.savePeriod(id, node, extendPeriod(before, { from, readAt: reading.readAt }))
    // After a failure, the rest waits for the node's next reading.
    if (selected.length === unread.length || read.length < selected.length) done.add(reading)
    return selected.length
  }

  /** The verdicts need the logs that only the recorder reads, and the tasks that PVE no longer lists. */
  function share(cluster: Cluster, records: readonly BackupTaskRecord[]) {
    const gathered = cluster.sharedPoller()?.gathered()
    if (!gathered || records.length === 0) return
    for (const task of records) gathered.backupRecords.set(task.upid, task)
    for (const { upid, endedAt } of gathered.backupRecords.values())
      if (endedAt < unixSeconds(clock) - keptSec) gathered.backupRecords.delete(upid)
    gathered.backupRuns.version += 1
    cluster.showChange()
  }

  /** Returns whether they have changed. */
  async function saveObservations(cluster: Cluster, { observedJobs: jobs, backups }: RoundResults): Promise<boolean> {
    const last = saved.get(cluster)
    if ((last?.jobs === jobs && last.version === backups.version()) || !isConnected(cluster)) return false
    const version = backups.version()
    const observations = { jobs, archives: backups.archivedIdentities() }
    const text = JSON.stringify(observations)
    if (text !== last?.text) await store.observations(cluster.record.id).save(observations)
    saved.set(cluster, { jobs, version, text })
    return text !== last?.text
  }

  async function readLogs(cluster: Cluster, node: string, tasks: readonly FinishedBackupTask[]) {
    const api = cluster.reader()
    const records: BackupTaskRecord[] = []
    if (!api || tasks.length === 0) return records
    const moved = await renumbered(cluster.record.id)
    try {
      for (const task of tasks) {
        const read = await readBackupLog(api, { node, upid: task.upid, at: task.at }, { renumbered: moved })
        records.push(toTaskRecord(node, { ...task, log: read }))
      }
    } catch (error) {
      if (!(error instanceof PveError)) throw error
    }
    return records
  }

  async function record(cluster: Cluster, gathered: RoundResults) {
    const { backupRuns, backupListings } = gathered
    let hasNews = await saveObservations(cluster, gathered)
    for (const [storage, listing] of backupListings) {
      backupListings.delete(storage)
      if (isConnected(cluster)) await store.saveListing(cluster.record.id, storage, listing)
      hasNews = true
    }
    let logs = isUnpaced() ? Infinity : Math.min(logsPerRound, cluster.room())
    for (const [node, reading] of backupRuns.read) {
      // The newest results need no request, so they do not wait for the budget.
      if (done.has(reading) || (logs <= 0 && begun.has(reading))) continue
      begun.add(reading)
      logs -= await recordTasks(cluster, node, reading, Math.max(0, logs))
      hasNews = true
    }
    if (hasNews) cluster.publishChange('backups')
  }

  return {
    async round(): Promise<void> {
      for (const cluster of clusters()) {
        const gathered = cluster.sharedPoller()?.gathered()
        if (!gathered || busy.has(cluster)) continue
        busy.add(cluster)
        await record(cluster, gathered)
          .catch((err: unknown) => log.error({ err, cluster: cluster.record.id }, 'backup history was not written'))
          .finally(() => busy.delete(cluster))
      }
    },
    sweep: (now: number): Promise<void> => store.removeOlderThan(now - keptSec),
  }
}
