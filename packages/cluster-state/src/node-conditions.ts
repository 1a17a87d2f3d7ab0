import type { NodeRow, TaskRow } from '@steward/contracts'
import type { PveTask } from '@steward/pve-format'
import { expectedAbsenceSec, nodeVerdict } from '@steward/verdicts'
import { buildTaskRows } from './tasks.ts'

/** A node that is still there this long after its guests were stopped is not shutting down: it was a bulk action. */
const leavesWithinSec = 120
const reportedWithinSec = 180

type Context = {
  now: number
  before: ReadonlyMap<string, NodeRow>
  tasks: Iterable<TaskRow>
  bulkStops?: ReadonlyMap<string, number> | undefined
  unreachedSince?: ReadonlyMap<string, number> | undefined
}

/** Sets the inputs of `nodeVerdict` that come from the sequence of events. */
export function applyNodeConditions(rows: Map<string, NodeRow>, context: Context): void {
  const { now, before, tasks, bulkStops } = context
  const newest = new Map<string, TaskRow>()
  for (const task of tasks) {
    const isBulk = task.type === 'stopall' || task.type === 'startall'
    if (isBulk && task.startedAt >= (newest.get(task.node)?.startedAt ?? 0)) newest.set(task.node, task)
  }
  for (const [name, row] of rows) {
    const last = before.get(name)
    const downSince =
      row.state === 'offline' || row.state === 'cut-off'
        ? Math.min(last?.downSince ?? lostAt(name, context), now)
        : null
    const dated = { ...row, downSince, shutdownAt: last?.shutdownAt ?? null }
    const shutdownAt = shutdownStartOf(dated, newest.get(name), now)
    rows.set(name, { ...dated, shutdownAt: shutdownAt === bulkStops?.get(name) ? null : shutdownAt })
  }
}

/** Slow nodes report the loss of another late. One that Steward lost much earlier went on running meanwhile. */
function lostAt(node: string, { now, unreachedSince }: Context): number {
  const at = unreachedSince?.get(node) ?? now
  return now - at <= reportedWithinSec ? at : now
}

/** The nodes that have begun to shut down, according to a task list that is newer than their rows. */
export function findStoppingNodes(
  before: Context['before'],
  tasks: readonly PveTask[],
  context: Pick<Context, 'now' | 'bulkStops'>,
): string[] {
  const rows = new Map(before)
  applyNodeConditions(rows, { ...context, before, tasks: buildTaskRows(tasks, rows).values() })
  return [...rows.values()].flatMap((row) => (nodeVerdict(row).reason === 'stopping' ? [row.name] : []))
}

/** A node that shuts down first stops its guests as root@pam, even if it has none (docs/dev/pve-behaviour.md §6.15). */
function shutdownStartOf(row: NodeRow, task: TaskRow | undefined, now: number): number | null {
  if (row.unknown === 'starting') return row.shutdownAt
  if (task && (task.type !== 'stopall' || task.user !== 'root@pam' || task.token !== null)) return null
  // The tasks of many guests push it out of PVE's list.
  const startedAt = task?.startedAt ?? row.shutdownAt
  if (startedAt === null || (row.downSince === null && (row.startedAt ?? 0) > startedAt)) return null
  const leavesBy = task?.endedAt ? task.endedAt + leavesWithinSec : startedAt + expectedAbsenceSec
  const leftAt = row.downSince ?? now
  return leftAt <= leavesBy && now - leftAt < expectedAbsenceSec ? startedAt : null
}

/** PVE begins to start a node's guests within this time of its boot. */
const startsGuestsWithinSec = 120

/** The nodes that have just booted, and have not finished starting their guests. */
export function findBootingNodes(
  nodes: ReadonlyMap<string, NodeRow>,
  tasks: Iterable<TaskRow>,
  now: number,
): Set<string> {
  const booted = [...nodes.values()].filter(
    ({ startedAt }) => startedAt !== null && now - startedAt < startsGuestsWithinSec,
  )
  if (booted.length === 0) return new Set()
  const ended = [...tasks].filter(({ type, state }) => type === 'startall' && state !== 'running')
  const isDone = ({ name, startedAt }: NodeRow) =>
    ended.some((task) => task.node === name && (task.endedAt ?? 0) >= (startedAt ?? 0))
  return new Set(booted.flatMap((node) => (isDone(node) ? [] : node.name)))
}
