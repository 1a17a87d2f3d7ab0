import type { GuestWithoutMetrics, NodeWithoutMetrics, StorageRow, TaskRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import type { RuleContext, ThresholdDefinitions, ProblemSubject } from '../engine/define-rule.ts'
import { isMissingInput, type KeyedReadings, type InputReading, type RuleInputs } from '../engine/rule-input.ts'
import { joinSorted, sortByName } from './numbers.ts'

/**
 * Whether a node has only just booted. Its services are then still starting, and the last readings date from before the
 * boot.
 */
export const hasJustBooted = (
  { unknown, startedAt }: NodeWithoutMetrics,
  passed: RuleContext<ThresholdDefinitions>['passed'],
): boolean => unknown === 'starting' || !passed(startedAt ?? 0, 180)

/** The nodes that are reachable now, even if only Steward can reach them, or their pvestatd has stopped. */
export const onlineNodesOf = <Node extends NodeWithoutMetrics>(nodes: InputReading<readonly Node[]>) =>
  sortByName(
    nodes.value.filter((node) => reachOf(node).answers),
    (node) => node.name,
  )

/** Keeps the readings of online nodes. The last reading of an offline node is stale. */
export function readingsOfOnlineNodes<T>(
  part: KeyedReadings<T>,
  nodes: InputReading<readonly NodeWithoutMetrics[]>,
): { node: NodeWithoutMetrics; part: InputReading<T> }[] {
  return onlineNodesOf(nodes).flatMap((node) => {
    const read = part.read.get(node.name)
    return read ? [{ node, part: read }] : []
  })
}

/** The subjects of problems found in a node's usage metrics. They all end when the node goes offline. */
export const nodeMetricSubjects = (name: string): ProblemSubject[] =>
  ['cpu', 'iowait', 'memory', 'swap'].map((what) => nodeSubject(name, what))

export const nodeSubject = (name: string, within?: string): ProblemSubject => ({
  kind: 'node',
  id: within === undefined ? name : `${name}/${within}`,
})
export const guestSubjectsOnNode = (
  name: string,
  guests: InputReading<readonly GuestWithoutMetrics[]>,
): ProblemSubject[] =>
  guests.value.filter((guest) => guest.node === name).map((guest) => ({ kind: 'guest', id: guest.id }))
export const storageSubjectsOnNode = (name: string, storages: InputReading<readonly StorageRow[]>): ProblemSubject[] =>
  storages.value.filter((storage) => storage.node === name).map((storage) => ({ kind: 'storage', id: storage.id }))

/**
 * Whether a node stopped its guests before its last boot. Every boot has a `startall` task, so a `stopall` before one
 * of those belongs to an earlier boot.
 */
export function wasShutDownInOrder({ name, startedAt }: NodeWithoutMetrics, tasks: readonly TaskRow[]): boolean {
  const [last] = tasks
    .filter(({ node, type }) => node === name && (type === 'stopall' || type === 'startall'))
    // A boot time is derived from an uptime that is some seconds old, and may lie after the boot's own task.
    .filter((task) => task.startedAt < (startedAt ?? 0) - (task.type === 'startall' ? 20 : 0))
    .toSorted((a, b) => b.startedAt - a.startedAt)
  return last?.type === 'stopall'
}

/** The names of the guests that a reset of these nodes would stop. */
export function runningGuestNames(nodes: readonly string[], guests: RuleInputs['guests']): string {
  const rows = isMissingInput(guests) ? [] : guests.value
  const running = rows.filter(({ node, rawState }) => nodes.includes(node) && rawState === 'running')
  return joinSorted(running.map(({ id, name }) => name ?? id)) || '–'
}
