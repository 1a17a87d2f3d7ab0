import { PveError, type PveApi } from '@steward/pve-client'
import { parseBackupLog, type BackupLog } from '@steward/pve-format'
import type { RenumberedGuest } from '@steward/runbooks'
import { jobGraceSec } from '../results/due-times.ts'
import { pickBackupEvidence } from '../results/backup-evidence.ts'
import { clusterWideKey, recordMissingReading, recordReading } from '../../pve/readers/reading-store.ts'
import type { FinishedBackupTask } from '../../pve/readers/round-results.ts'
import { forbiddenRetryMs } from '../../pve/readers/scheduler/backoff.ts'
import type { PollingRound } from '../../pve/readers/scheduler/round.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'

/** The most backup tasks to read per node: two weeks of a job for each of twenty guests. */
export const maxBackupTasks = 300
/** The present state needs only the newest logs. The backup history reads the others when requests are to spare. */
const maxLogs = 4
const linesAtOnce = 5000
const maxPages = 6

/** Reads a node's backup tasks again when one has ended, and when a job should have begun. */
export const backupTasksRound: PollingRound = {
  id: 'backupRuns',
  section: null,
  explainsFaults: true,
  everySec: { watched: 6 * 3600, idle: 6 * 3600 },
  refusedRetryMs: forbiddenRetryMs * 15,
  targets({ clusterState, gathered, nowSec }) {
    const ends = new Map<string, number>()
    // A later backup on such a node is as important, because it may end the problem.
    const withFailure = new Set<string>()
    for (const { type, node, state, endedAt } of clusterState.tasks.values()) {
      if (type !== 'vzdump' || endedAt === null) continue
      ends.set(node, Math.max(endedAt, ends.get(node) ?? 0))
      if (state === 'failed') withFailure.add(node)
    }
    const overdue = gathered.observedJobs.map(
      ({ dueTimes }) => dueTimes.findLast((time) => time + jobGraceSec <= nowSec()) ?? 0,
    )
    return [...clusterState.nodes.values()].filter(isNodeReadable).map(({ id }) => {
      // PVE's list drops a task after 25 newer ones, which is no reason to read again.
      const endedAt = ends.get(id) ?? gathered.backupRuns.read.get(id)?.value[0]?.at ?? 0
      return { id, due: `${endedAt} ${Math.max(0, ...overdue)}`, ...(withFailure.has(id) && { hasFault: true }) }
    })
  },
  async read({ id: node }, { api, signal, gathered, renumbered, nowSec }) {
    const { backupRuns, backupRecords, backupRunningSince } = gathered
    const listed = new Map(backupRuns.read.get(node)?.value.map(({ upid, log }) => [upid, log]))
    const known = (upid: string) => backupRecords.get(upid) ?? listed.get(upid)
    const readAt = nowSec()
    try {
      const { finished, runningSince } = await readBackupTasks(api, node, {
        known,
        renumbered: (await renumbered?.()) ?? [],
        signal,
      })
      backupRunningSince.set(node, runningSince)
      recordReading(backupRuns, node, { value: finished, readAt, call: `GET /nodes/${node}/tasks` })
    } catch (error) {
      recordMissingReading(backupRuns, node, error)
      throw error
    }
  },
}

/** Reads the options that a job without a storage or mode takes from each node. */
export const backupDefaultsRound: PollingRound = {
  id: 'backupDefaults',
  section: null,
  everySec: { watched: 3600, idle: 3600 },
  refusedRetryMs: forbiddenRetryMs * 15,
  targets: ({ clusterState, gathered }) =>
    gathered.inputs.backupJobs.read.get(clusterWideKey)?.value.some(({ storage, mode }) => !storage || !mode)
      ? [...clusterState.nodes.values()].filter(isNodeReadable).map(({ id }) => ({ id }))
      : [],
  async read({ id: node }, { api, signal, gathered, nowSec }) {
    const { data: value } = await api.call('backupDefaults', { node }, { signal })
    recordReading(gathered.backupDefaults, node, {
      value,
      readAt: nowSec(),
      call: `GET /nodes/${node}/vzdump/defaults`,
    })
  },
}

type Options = {
  /** The log of a task that was listed before; null if it was left unread. */
  known: (upid: string) => BackupLog | null | undefined
  renumbered: readonly RenumberedGuest[]
  signal?: AbortSignal
}

/**
 * The backup tasks of a node, the newest first. PVE names the guest of a task with a single backup; only the log names
 * several guests, and the storage.
 */
export async function readBackupTasks(
  api: PveApi,
  node: string,
  { known, renumbered, ...call }: Options,
): Promise<{ finished: FinishedBackupTask[]; runningSince: number }> {
  const { data } = await api.call(
    'nodeTasks',
    { node, typefilter: 'vzdump', source: 'all', limit: maxBackupTasks },
    call,
  )
  const finished: FinishedBackupTask[] = []
  const logsLeft = { single: maxLogs, several: maxLogs }
  for (const { upid, id, status = '', starttime: startedAt, endtime: at } of data) {
    if (at === undefined) continue
    const kind = id ? 'single' : 'several'
    let log = known(upid)
    if (log === undefined && logsLeft[kind] > 0) {
      logsLeft[kind] -= 1
      log = await readBackupLog(api, { node, upid, at }, { renumbered, ...call }).catch(nullIfRefused)
    }
    const isOk = /^(?:OK|WARNINGS)/.test(status)
    const guests = id ? [{ vmid: presentVmid(Number(id), { node, at }, renumbered), isOk }] : (log?.results ?? [])
    const results = new Map(guests.map((guest) => [String(guest.vmid), guest.isOk]))
    finished.push({ upid, startedAt, at, results, log: log ?? null, ...(!isOk && { error: status }) })
  }
  const running = data.filter(({ endtime }) => endtime === undefined)
  return { finished, runningSince: Math.min(...running.map(({ starttime }) => starttime)) }
}

/** A log that has been deleted must not hide the other tasks. */
function nullIfRefused(error: unknown): null {
  if (error instanceof PveError && ['failed', 'forbidden', 'bad-request'].includes(error.kind)) return null
  throw error
}

export async function readBackupLog(
  api: PveApi,
  { at, ...task }: { node: string; upid: string; at: number },
  { renumbered, ...call }: Omit<Options, 'known'>,
): Promise<BackupLog> {
  const lines: string[] = []
  for (let page = 0; page < maxPages; page += 1) {
    const { data } = await api.call('taskLog', { ...task, start: page * linesAtOnce, limit: linesAtOnce }, call)
    lines.push(...data.map(({ t }) => t))
    if (data.length < linesAtOnce) break
  }
  const { storage: named, results } = parseBackupLog(lines, pickBackupEvidence)
  const usesDefault = lines.some((line) =>
    /^INFO: starting new backup job: (?!.* --(?:storage|dumpdir|stdout) )/.test(line),
  )
  const defaults = usesDefault ? await api.call('backupDefaults', { node: task.node }, call).catch(nullIfRefused) : null
  const storage = named ?? defaults?.data.storage ?? null
  const place = { node: task.node, at }
  return {
    storage,
    results: results.map((result) => ({ ...result, vmid: presentVmid(result.vmid, place, renumbered) })),
  }
}

/** A node keeps its tasks when it joins a cluster, in which their VMIDs may belong to other guests. */
const presentVmid = (
  vmid: number,
  { node, at }: { node: string; at: number },
  renumbered: readonly RenumberedGuest[],
): number => renumbered.find((guest) => guest.node === node && guest.from === vmid && at <= guest.at)?.to ?? vmid
