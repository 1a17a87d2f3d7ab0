import type { BackupHistory, GuestBackup, GuestBackupHistory, GuestRow, RemovedGuestBackups } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import { notInBackup, parseUpid } from '@steward/pve-format'
import type { BackupTaskRecord, KnownPeriod } from '../../data/store/tables/backup-history.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { backupResultsOf } from '../results/backup-results.ts'
import { backupReasonOf } from '../results/backup-evidence.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import { isStorageRemoved } from '../readers/last-backups.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'
import { attemptsOf } from './attempts.ts'
import { toBackupJobRow } from './jobs.ts'
import { listBackupStorages, type ListedStorage, type ListingRequest } from './listings.ts'
import { extendPeriod, knownSince, shownHistorySec, toTaskRecord } from '../results/task-records.ts'

type Request = ListingRequest & { user: string }

/** The backups, results and jobs of a cluster, as one user may see them. */
export async function readBackupHistory(request: Request): Promise<BackupHistory> {
  const { clusterView, may, user, vmid: only } = request
  const { view, poller, originOf } = clusterView
  const [storages, { tasks, periods }, jobs] = await Promise.all([
    listBackupStorages(request),
    readTasks(request),
    readJobs(only === undefined ? request : { ...request, api: null }),
  ])
  const backups = Map.groupBy(
    storages.flatMap(({ listing }) => listing?.backups ?? []).toSorted((a, b) => b.takenAt - a.takenAt),
    ({ vmid }) => vmid,
  )
  const results = Map.groupBy(
    tasks.flatMap((task) => task.results.map((result) => ({ task, result }))),
    ({ result }) => result.vmid,
  )
  // pve-manager: PVE/API2/Tasks.pm, read_task_log
  const mayReadLog = ({ node, upid }: { node: string; upid: string }) =>
    may(`/nodes/${node}`, 'Sys.Audit') || parseUpid(upid)?.user === user
  const readable = new Set(tasks.filter(mayReadLog))
  const { failures } = backupResultsOf(poller.gathered(), poller.clusterState())
  const visible = new Set(view.rows('storages').map(({ storage }) => storage))
  const isRemoved = (storage: string | null) =>
    isStorageRemoved(storage, poller.gathered()) && may(`/storage/${storage}`, 'Datastore.Audit')

  function historyOf({ id, vmid, node }: GuestRow): GuestBackupHistory {
    const since = Math.max(originOf(id).since, poller.gathered().backups.ownSince(vmid))
    const own = (backups.get(vmid) ?? []).filter(({ isOfFormerGuest }) => since !== Infinity && !isOfFormerGuest)
    const nodeRow = poller.clusterState().nodes.get(node)
    // Without Sys.Audit on the node, PVE only lists an account's own tasks.
    const period = since === Infinity || nodeRow?.unknown === 'no-right' ? undefined : periods.get(node)
    const config = since === Infinity ? undefined : poller.gathered().inputs.guestConfigs.read.get(id)
    const timeZone = poller.gathered().inputs.nodeTime.read.get(node)?.value.timezone
    return {
      vmid,
      ...(timeZone !== undefined && { timeZone }),
      backups: own,
      attempts: attemptsOf(
        (results.get(vmid) ?? []).filter(({ task }) => task.startedAt >= since),
        own,
        {
          listedAt: (task) => (isRemoved(task.storage) ? Infinity : listedAt(storages, task, vmid)),
          mayReadLog: (task) => readable.has(task),
          seesStorage: (storage) => visible.has(storage),
        },
      ),
      failures: (since === Infinity ? [] : (failures.get(id) ?? [])).map(({ job, cause, at, task }) => ({
        job: jobs && job,
        cause: cause === 'aborted' ? 'failed' : cause,
        at,
        ...(task && mayReadLog(task) ? { upid: task.upid, line: task.line ?? task.error } : { upid: null, line: null }),
        ...(task && backupReasonOf(task)),
      })),
      known: period ? { from: period.from, until: isNodeReadable(nodeRow) ? null : period.readAt } : null,
      notInBackup: config ? notInBackup(config.value.values) : null,
    }
  }

  return {
    jobs,
    guests: view
      .rows('guests')
      .filter(({ vmid }) => vmid === (only ?? vmid))
      .map(historyOf),
    removed: removedGuests(backups, request),
    unlisted: storages.flatMap(({ row, listing, problem }) =>
      problem && view.access.row.storages(row)
        ? [
            {
              storage: row.storage,
              node: row.shared ? null : row.node,
              reason: problem,
              listedAt: listing?.listedAt ?? null,
            },
          ]
        : [],
    ),
  }
}

/** The stored tasks, and those that the poller has just read. Without a reading token, these are the only ones. */
async function readTasks({ store, cluster, clusterView, clock }: Request) {
  const since = unixSeconds(clock) - shownHistorySec
  const tasks = await store.tasksSince(cluster, since)
  const periods: Map<string, KnownPeriod> = await store.periods(cluster)
  const stored = new Set(tasks.map(({ upid }) => upid))
  for (const [node, { value, readAt }] of clusterView.poller.gathered().backupRuns.read) {
    for (const task of value)
      if (task.startedAt >= since && !stored.has(task.upid)) tasks.push(toTaskRecord(node, task))
    if ((periods.get(node)?.readAt ?? 0) >= readAt) continue
    const from = knownSince(value, (upid) => stored.has(upid))
    periods.set(node, extendPeriod(periods.get(node), { from, readAt }))
  }
  return { tasks, periods }
}

/** As in PVE, jobs are only shown to users who may see the cluster itself. */
async function readJobs({ clusterView, api }: Request): Promise<BackupHistory['jobs']> {
  if (clusterView.status().quorum.unknown === 'no-right') return null
  const gathered = clusterView.poller.gathered()
  const { backupJobs, storageConfig } = gathered.inputs
  const fresh = await api?.call('clusterBackup', {}).catch((error: unknown) => {
    if (!(error instanceof PveError) || error.kind === 'unauthorized') throw error
  })
  const jobs = fresh?.data ?? backupJobs.read.get(clusterWideKey)?.value
  const visible = new Set(clusterView.view.rows('storages').map(({ storage }) => storage))
  const settings = storageConfig.read.get(clusterWideKey)?.value.filter(({ storage }) => visible.has(storage)) ?? []
  const verdicts = backupResultsOf(gathered, clusterView.poller.clusterState()).jobs
  const context = { storages: settings, defaults: gathered.backupDefaults.read }
  return (
    jobs?.map((job) =>
      toBackupJobRow(job, clusterView.view.rows('guests'), { ...context, verdict: verdicts.get(job.id) }),
    ) ?? null
  )
}

function listedAt(storages: readonly ListedStorage[], task: BackupTaskRecord, vmid: number): number | null {
  const times = storages
    .filter(({ row }) => (row.shared || row.node === task.node) && (task.storage ?? row.storage) === row.storage)
    .map(({ listing, mayList }) => (listing && mayList(vmid) ? listing.listedAt : 0))
  return times.length === 0 ? null : Math.min(...times)
}

function removedGuests(backups: ReadonlyMap<number, GuestBackup[]>, { clusterView, may }: Request) {
  const { guests } = clusterView.poller.clusterState()
  return [...backups].flatMap(([vmid, all]): RemovedGuestBackups[] => {
    // Without this permission, a guest that the user cannot see would look removed.
    if (!may(`/vms/${vmid}`, 'VM.Audit')) return []
    if (!guests.has(String(vmid))) return [{ vmid, isReused: false, backups: all }]
    const { since } = clusterView.originOf(String(vmid))
    // Permissions on a VMID are meant for the guest that has it now.
    const former = all.filter(
      ({ isOfFormerGuest, storage }) =>
        since !== Infinity && isOfFormerGuest && may(`/storage/${storage}`, 'Datastore.Allocate'),
    )
    return former.length > 0 ? [{ vmid, isReused: true, backups: former }] : []
  })
}
