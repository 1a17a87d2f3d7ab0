import {
  guestMetricFields,
  nodeMetricFields,
  type GuestWithoutMetrics,
  type NodeWithoutMetrics,
} from '@steward/contracts'
import { isSameExceptFields, type ClusterState } from '@steward/cluster-state'

/** The guests and nodes without the metrics that change all the time. */
export type RowsWithoutMetrics = {
  guests: ReadonlyMap<string, GuestWithoutMetrics>
  nodes: ReadonlyMap<string, NodeWithoutMetrics>
}

const ofGuests: ReadonlySet<string> = new Set(guestMetricFields)
const ofNodes: ReadonlySet<string> = new Set(nodeMetricFields)

/**
 * Returns a function that strips the metrics from a cluster state. Each list keeps its identity until something other
 * than a metric changes.
 */
export function createMetricsStripper(): (clusterState: Pick<ClusterState, 'guests' | 'nodes'>) => RowsWithoutMetrics {
  let last: Pick<ClusterState, 'guests' | 'nodes'> | null = null
  let steady: RowsWithoutMetrics = { guests: new Map(), nodes: new Map() }
  return ({ guests, nodes }) => {
    if (last?.guests === guests && last.nodes === nodes) return steady
    last = { guests, nodes }
    steady = {
      guests: isSameExceptFields(ofGuests, steady.guests, guests) ? steady.guests : guests,
      nodes: isSameExceptFields(ofNodes, steady.nodes, nodes) ? steady.nodes : nodes,
    }
    return steady
  }
}
