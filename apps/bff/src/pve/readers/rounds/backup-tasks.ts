import type { PveApi } from '@steward/pve-client'
import { parseBackupLog, type BackupLog } from '@steward/pve-format'
import type { RenumberedGuest } from '../../../changes/runs/renumbered.ts'
import { recordReading } from '../reading-store.ts'
import type { FinishedBackupTask } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound } from '../scheduler/round.ts'
import { isNodeReadable } from '../sources/node-views.ts'

/** The most backup tasks to read per node: two weeks of a job for each of twenty guests. */
export const backupTasksAtMost = 300
/** The present state needs only the newest logs. The backup history reads the others when requests are to spare. */
const logsAtMost = 4
const linesAtOnce = 5000
const pagesAtMost = 6

/** Reads a node's backup tasks again when one has ended. */
export const backupTasksRound: PollingRound = {
  id: 'backupRuns',
  section: null,
  everySec: { watched: 6 * 3600, idle: 6 * 3600 },
  slow: true,
  last: true,
  early: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets({ clusterState }) {
    const ends = new Map<string, number>()
    for (const { type, node, endedAt } of clusterState.tasks.values())
      if (type === 'vzdump' && endedAt !== null) ends.set(node, Math.max(endedAt, ends.get(node) ?? 0))
    return [...clusterState.nodes.values()]
      .filter(isNodeReadable)
      .map(({ id }) => (ends.has(id) ? { id, due: String(ends.get(id)) } : { id }))
  },
  async read({ id: node }, { api, signal, gathered: { backupRuns }, renumbered, nowSec }) {
    const known = backupRuns.read.get(node)?.value ?? []
    const value = await readFinishedBackupTasks(api, node, { known, renumbered: (await renumbered?.()) ?? [], signal })
    recordReading(backupRuns, node, { value, readAt: nowSec(), call: `GET /nodes/${node}/tasks` })
  },
}

/** `known`: tasks whose logs need not be read again. */
type Options = { known: readonly FinishedBackupTask[]; renumbered: readonly RenumberedGuest[]; signal?: AbortSignal }

/**
 * Finished backups of a node, the newest first. PVE names the guest of a task with a single backup; for several guests,
 * only the task's log does.
 */
export async function readFinishedBackupTasks(
  api: PveApi,
  node: string,
  options: Options,
): Promise<FinishedBackupTask[]> {
  const { known, renumbered, signal } = options
  const call = signal ? { signal } : {}
  const { data } = await api.call('nodeTasks', { node, typefilter: 'vzdump', limit: backupTasksAtMost }, call)
  const runs: FinishedBackupTask[] = []
  let logs = 0
  for (const { upid, id, status, starttime: startedAt, endtime: at } of data) {
    if (at === undefined) continue
    const task = { upid, startedAt, at }
    if (id) {
      const isOk = status === 'OK' || (status?.startsWith('WARNINGS') ?? false)
      const vmid = presentVmid(Number(id), { node, at }, renumbered)
      runs.push({ ...task, results: new Map([[String(vmid), isOk]]), log: null })
      continue
    }
    logs += 1
    const log =
      known.find((run) => run.upid === upid)?.log ??
      (logs > logsAtMost ? null : await readBackupLog(api, { node, upid, at }, { renumbered, ...call }))
    runs.push({ ...task, results: new Map(log?.results.map(({ vmid, isOk }) => [String(vmid), isOk])), log })
  }
  return runs
}

export async function readBackupLog(
  api: PveApi,
  { at, ...task }: { node: string; upid: string; at: number },
  { renumbered, ...call }: Omit<Options, 'known'>,
): Promise<BackupLog> {
  const lines: string[] = []
  for (let page = 0; page < pagesAtMost; page += 1) {
    const { data } = await api.call('taskLog', { ...task, start: page * linesAtOnce, limit: linesAtOnce }, call)
    lines.push(...data.map(({ t }) => t))
    if (data.length < linesAtOnce) break
  }
  const { storage, results } = parseBackupLog(lines)
  const place = { node: task.node, at }
  return { storage, results: results.map((one) => ({ ...one, vmid: presentVmid(one.vmid, place, renumbered) })) }
}

/** A node keeps its tasks when it joins a cluster, in which their VMIDs may belong to other guests. */
const presentVmid = (
  vmid: number,
  { node, at }: { node: string; at: number },
  renumbered: readonly RenumberedGuest[],
): number => renumbered.find((one) => one.node === node && one.from === vmid && at <= one.at)?.to ?? vmid
