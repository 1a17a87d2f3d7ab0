import { guestFigures, nodeFigures, type SteadyGuest, type SteadyNode } from '@steward/contracts'
import { isSameBut, type ClusterState } from '@steward/cluster-state'

/** The guests and nodes without the metrics that change all the time. */
export type Steady = {
  guests: ReadonlyMap<string, SteadyGuest>
  nodes: ReadonlyMap<string, SteadyNode>
}

const ofGuests: ReadonlySet<string> = new Set(guestFigures)
const ofNodes: ReadonlySet<string> = new Set(nodeFigures)

/**
 * Returns a function that strips the metrics from a cluster state. Each list keeps its identity until something other
 * than a metric changes.
 */
export function createSteady(): (clusterState: Pick<ClusterState, 'guests' | 'nodes'>) => Steady {
  let last: Pick<ClusterState, 'guests' | 'nodes'> | null = null
  let steady: Steady = { guests: new Map(), nodes: new Map() }
  return ({ guests, nodes }) => {
    if (last?.guests === guests && last.nodes === nodes) return steady
    last = { guests, nodes }
    steady = {
      guests: isSameBut(ofGuests, steady.guests, guests) ? steady.guests : guests,
      nodes: isSameBut(ofNodes, steady.nodes, nodes) ? steady.nodes : nodes,
    }
    return steady
  }
}
