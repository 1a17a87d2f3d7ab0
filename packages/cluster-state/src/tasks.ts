import type { NodeRow, TaskRow, TaskState } from '@steward/contracts'
import type { PveTask } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'

/** Rows of `/cluster/tasks`: up to 25 finished tasks for each node, and the running ones. */
export function buildTaskRows(
  tasks: readonly PveTask[],
  nodes: ReadonlyMap<string, NodeRow>,
  before?: ReadonlyMap<string, TaskRow>,
): Map<string, TaskRow> {
  const rows = new Map<string, TaskRow>()
  for (const raw of tasks) rows.set(raw.upid, toTask(raw, nodes.get(raw.node), before?.get(raw.upid)))
  return rows
}

type Failures = {
  failures: ReadonlyMap<string, readonly PveTask[]> | undefined
  nodes: ReadonlyMap<string, NodeRow>
  before?: ReadonlyMap<string, TaskRow>
}

/** Adds the failed tasks that have dropped out of PVE's list of 25, except for removed nodes. */
export function withOlderFailedTasks(listed: ReadonlyMap<string, TaskRow>, { failures, nodes, before }: Failures) {
  const rows = new Map(listed)
  for (const [name, tasks] of failures ?? []) {
    const node = nodes.get(name)
    for (const raw of node ? tasks : []) if (!rows.has(raw.upid)) rows.set(raw.upid, toTask(raw, node))
  }
  if (rows.size === listed.size) return rows
  // Until the failures are read again, the success that followed one must not drop out before it.
  const keyOf = ({ node, type, subject }: TaskRow) => `${node} ${type} ${subject}`
  const newest = new Map(
    [...rows.values()].toSorted((a, b) => a.startedAt - b.startedAt).map((row) => [keyOf(row), row]),
  )
  for (const row of before?.values() ?? []) {
    const last = row.state === 'ok' || row.state === 'warnings' ? newest.get(keyOf(row)) : undefined
    if (last?.state === 'failed' && last.startedAt < row.startedAt) rows.set(row.id, row)
  }
  return rows
}

/** The subject of a task, or its type if it has none. */
const aboutOf = ({ id, type }: Pick<PveTask, 'id' | 'type'>) => id || type

/**
 * Picks the newest task of each type for every subject that had a failure, from a node's tasks since its first failure
 * (newest first). Without them, a failure would look like the latest result although a later task succeeded.
 */
export function latestTasksAfterFailures(failed: readonly PveTask[], since: readonly PveTask[]): PveTask[] {
  const troubled = new Set(failed.map(aboutOf))
  const newest = new Map<string, PveTask>()
  for (const task of since) {
    const key = `${task.type}:${aboutOf(task)}`
    if (troubled.has(aboutOf(task)) && (newest.get(key)?.starttime ?? -1) < task.starttime) newest.set(key, task)
  }
  return [...newest.values()]
}

/**
 * By node: when a task last failed, or last ended for a subject with an earlier failure. A change triggers rereading
 * the failures.
 */
export function lastFailureActivityByNode(tasks: Iterable<TaskRow>): Map<string, number> {
  const ended = [...tasks].filter(({ endedAt }) => endedAt !== null)
  const about = ({ node, subject, type }: TaskRow) => `${node}/${subject || type}`
  const troubled = new Set(ended.filter(({ state }) => state === 'failed').map(about))
  const last = new Map<string, number>()
  for (const task of troubled.size === 0 ? [] : ended)
    if (troubled.has(about(task))) last.set(task.node, Math.max(last.get(task.node) ?? 0, task.endedAt ?? 0))
  return last
}

/**
 * A node that is off cannot report that its tasks have ended. After its boot, PVE lists them as running for some more
 * seconds.
 */
function mayHaveEnded(raw: PveTask, node: NodeRow, before: TaskRow | undefined): boolean {
  if (!reachOf(node).isMember) return true
  return before?.unconfirmed === true && (node.unknown === 'starting' || raw.starttime < (node.startedAt ?? 0))
}

function toTask(raw: PveTask, node: NodeRow | undefined, before?: TaskRow): TaskRow {
  const state = taskState(raw)
  return {
    id: raw.upid,
    node: raw.node,
    type: raw.type,
    subject: raw.id ?? '',
    user: raw.user,
    token: raw.tokenid ?? null,
    startedAt: raw.starttime,
    endedAt: raw.endtime ?? null,
    state,
    exit: raw.status ?? null,
    unconfirmed: state === 'running' && node !== undefined && mayHaveEnded(raw, node, before),
  }
}

/**
 * Classifies a task by its exit status from `/nodes/{node}/tasks/{upid}/status` (pve-common: src/PVE/Tools.pm
 * upid_read_status).
 */
export function taskState(task: { endtime?: number | undefined; status?: string | undefined }): TaskState {
  if (task.endtime === undefined && task.status === undefined) return 'running'
  if (task.status === undefined) return 'unknown'
  if (task.status === 'OK') return 'ok'
  if (/^WARNINGS: \d+$/.test(task.status)) return 'warnings'
  if (task.status === 'unexpected status') return 'unknown'
  return 'failed'
}

const stops = new Set(['qmstop', 'qmshutdown', 'vzstop', 'vzshutdown', 'qmsuspend'])
const starts = new Set(['qmstart', 'vzstart', 'qmreboot', 'vzreboot', 'hastart', 'qmresume', 'qmrestore', 'qmrollback'])

/** A new guest may have the VMID of one that was stopped and removed. */
const creations = new Set(['qmcreate', 'vzcreate'])

function lastPowerTasks(tasks: Iterable<TaskRow>): Map<string, TaskRow> {
  const latest = new Map<string, TaskRow>()
  for (const task of tasks) {
    if (!/^\d+$/.test(task.subject) || ![stops, starts, creations].some((types) => types.has(task.type))) continue
    const held = latest.get(task.subject)
    if (!held || task.startedAt > held.startedAt) latest.set(task.subject, task)
  }
  return latest
}

/** Guests whose latest power task in this list is a start that failed. */
export function guestsWithFailedStart(tasks: Iterable<TaskRow>): ReadonlySet<string> {
  const last = [...lastPowerTasks(tasks).values()]
  const failed = last.filter(({ type, state }) => state === 'failed' && (type === 'qmstart' || type === 'vzstart'))
  return new Set(failed.map(({ subject }) => subject))
}

/** Guests that were stopped by their latest power task in this list. */
export const guestsStoppedByTasks = (tasks: Iterable<TaskRow>): ReadonlySet<string> =>
  trackUserStoppedGuests(new Set(), tasks, new Set())

/**
 * Updates the set of guests that a user has stopped, based on each guest's latest power task. HA acts as root@pam, so
 * for guests under HA only other users' tasks count.
 */
export function trackUserStoppedGuests(
  before: ReadonlySet<string>,
  tasks: Iterable<TaskRow>,
  haManaged: ReadonlySet<string>,
  isOff: (guest: string) => boolean = () => false,
): Set<string> {
  const stopped = new Set(before)
  for (const [guest, task] of lastPowerTasks(tasks)) {
    // A rollback only starts a guest if the snapshot includes RAM.
    if (task.type === 'qmrollback' && isOff(guest)) continue
    const byPerson =
      stops.has(task.type) &&
      (task.state === 'ok' || task.state === 'warnings') &&
      !(haManaged.has(guest) && task.user === 'root@pam')
    if (byPerson) stopped.add(guest)
    else stopped.delete(guest)
  }
  return stopped
}

/** The guests that ran before a shutdown of everything, and since when it has given up starting them (Unix seconds). */
export type IncompleteShutdown = { guests: readonly string[]; since: number }

/** The guests that only the shutdown has stopped. Unlike a user, it did not mean them to stay off. */
export function guestsAwaitedBy(shutdown: IncompleteShutdown | undefined, tasks: Iterable<TaskRow>): string[] {
  if (!shutdown) return []
  const last = lastPowerTasks(tasks)
  return shutdown.guests.filter((id) => (last.get(id)?.startedAt ?? 0) <= shutdown.since)
}
