import type { PveApi } from '@steward/pve-client'
import type { RenumberedGuest } from '../../../changes/runs/renumbered.ts'
import { recordReading } from '../reading-store.ts'
import type { FinishedBackupTask } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound } from '../scheduler/round.ts'
import { isNodeReadable } from '../sources/node-views.ts'

/** The most backup tasks to read per node. Older ones say nothing about the present. */
const tasksAtMost = 40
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
  const { data } = await api.call('nodeTasks', { node, typefilter: 'vzdump', limit: tasksAtMost }, call)
  const runs: FinishedBackupTask[] = []
  let logs = 0
  for (const { upid, id, status, starttime: startedAt, endtime: at } of data) {
    if (at === undefined || (!id && (logs += 1) > logsAtMost)) continue
    const before = id ? undefined : known.find((run) => run.upid === upid)
    if (before) {
      runs.push(before)
      continue
    }
    const isOk = status === 'OK' || (status?.startsWith('WARNINGS') ?? false)
    const results = id ? new Map([[id, isOk]]) : await readLog(api, { node, upid }, call)
    runs.push({ upid, startedAt, at, results: byPresentVmid(results, { node, at }, renumbered) })
  }
  return runs
}

async function readLog(api: PveApi, task: { node: string; upid: string }, call: { signal?: AbortSignal }) {
  const results = new Map<string, boolean>()
  for (let page = 0; page < pagesAtMost; page += 1) {
    const { data } = await api.call('taskLog', { ...task, start: page * linesAtOnce, limit: linesAtOnce }, call)
    for (const { t } of data) {
      const [, done, failed] = /^(?:INFO: Finished Backup of VM (\d+)|ERROR: Backup of VM (\d+) failed)/.exec(t) ?? []
      const vmid = done ?? failed
      if (vmid !== undefined) results.set(vmid, done !== undefined)
    }
    if (data.length < linesAtOnce) break
  }
  return results
}

/** A node keeps its tasks when it joins a cluster, in which their VMIDs may belong to other guests. */
const byPresentVmid = (
  results: FinishedBackupTask['results'],
  { node, at }: { node: string; at: number },
  renumbered: readonly RenumberedGuest[],
): FinishedBackupTask['results'] =>
  new Map(
    [...results].map(([vmid, isOk]) => {
      const moved = renumbered.find((one) => one.node === node && String(one.from) === vmid && at <= one.at)
      return [moved ? String(moved.to) : vmid, isOk]
    }),
  )
