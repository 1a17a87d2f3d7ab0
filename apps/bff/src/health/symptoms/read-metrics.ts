import type { DiagnosisTimeframe, GuestRow, TaskRow } from '@steward/contracts'
import { waitsForNeighbors, type Metrics, type NeighborMetrics, type SymptomFacts } from '@steward/diagnostics'
import type { RrdPoint } from '@steward/pve-format'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { tryCall, type DiagnosisRequest } from './context.ts'

/** Each costs one call. For the past, nothing shows beforehand which guest was busy. */
const maxPastNeighbors = 20

/** The shortest span that has this time, because it has the finest steps. */
export const timeframeOf = ({ now, at = now }: Pick<SymptomFacts, 'now' | 'at'>): DiagnosisTimeframe =>
  now - at < 3000 ? 'hour' : now - at < 23.5 * 3600 ? 'day' : 'week'

/** The other guests whose charts are worth a call. */
export function suspectsOf(
  neighbors: readonly NeighborMetrics[],
  at: number | undefined,
  tasks: Iterable<Pick<TaskRow, 'subject' | 'startedAt'>>,
): NeighborMetrics[] {
  const top = (count: number, valueOf: (row: GuestRow) => number) =>
    neighbors
      .filter(({ guest }) => !guest.isHidden)
      .toSorted((a, b) => valueOf(b.row) - valueOf(a.row))
      .slice(0, count)
  if (at !== undefined) {
    // The guest that was to blame has often been stopped since.
    const changed = new Set([...tasks].flatMap(({ subject, startedAt }) => (startedAt >= at ? Number(subject) : [])))
    return top(maxPastNeighbors, (row) => (row.state === 'running' || changed.has(row.vmid) ? (row.memoryMax ?? 0) : 0))
  }
  return [
    ...top(2, (row) => (row.diskRead ?? 0) + (row.diskWrite ?? 0)),
    ...top(1, (row) => (row.cpu ?? 0) * (row.cpuMax ?? 0)),
  ]
}

/** The charts of a guest and its node. Those of other guests are only read if it waits for what they share. */
export async function readMetrics(
  request: DiagnosisRequest,
  facts: SymptomFacts,
  timeframe: DiagnosisTimeframe,
): Promise<Metrics> {
  const { api, permissions, clusterView } = request
  const { node, vmid } = facts.guest
  const span = { node, timeframe, cf: 'AVERAGE' } as const
  const pointsOf = async (row: GuestRow): Promise<RrdPoint[]> => {
    const since = request.guestSince?.(row.id) ?? 0
    return ((await tryCall(api, `${row.kind}Rrd`, { ...span, vmid: row.vmid })) ?? []).filter(
      ({ time }) => time >= since,
    )
  }
  const [own, ofNode = []] = await Promise.all([
    pointsOf(facts.row),
    hasPrivilegeAt(permissions, `/nodes/${node}`, 'Sys.Audit') ? tryCall(api, 'nodeRrd', span) : undefined,
  ])
  const { guests: rows, tasks } = clusterView.poller.clusterState()
  const isPast = facts.at !== undefined
  const neighbors = facts.topology.guests.flatMap((guest): NeighborMetrics[] => {
    const row = rows.get(String(guest.vmid))
    return row && guest.node === node && guest.vmid !== vmid && (isPast || guest.state === 'ok')
      ? [{ guest, row, points: [] }]
      : []
  })
  const metrics = { timeframe, guest: own, node: ofNode, neighbors }
  // One call at a time: a node has three workers for all its users.
  if (waitsForNeighbors({ ...facts, metrics: facts.metrics ?? metrics }))
    for (const neighbor of new Set(suspectsOf(neighbors, facts.at, tasks.values())))
      neighbor.points = await pointsOf(neighbor.row)
  return metrics
}

/** The tasks of the guest's node that may have run at the diagnosed time. */
export async function readTasks(
  { api, clusterView }: DiagnosisRequest,
  { at, guest: { node } }: SymptomFacts,
): Promise<SymptomFacts['tasks']> {
  if (at === undefined)
    return [...clusterView.poller.clusterState().tasks.values()].filter(
      (task) => task.node === node && task.state === 'running' && clusterView.view.access.row.tasks(task),
    )
  const rows = await tryCall(api, 'nodeTasks', { node, source: 'all', since: at - 86_400, until: at, limit: 500 })
  return rows?.map(({ upid, type, starttime, endtime }) => ({
    id: upid,
    type,
    startedAt: starttime,
    endedAt: endtime ?? null,
  }))
}
