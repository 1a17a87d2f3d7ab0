import { connect, isIP } from 'node:net'
import type { NodeRow } from '@steward/contracts'
import { guardedLookup, probeCertificate, type PveTransport } from '@steward/pve-client'
import type { NodeClusterView, ClusterState } from '@steward/cluster-state'
import { reachOf } from '@steward/verdicts'
import { isAllowedAddress } from '../../../runtime/allowed-addresses.ts'

/**
 * The view of the node that was asked, and each other member's own view or why there is none. In a split, or while a
 * node is cut off, the nodes contradict each other and all views are needed.
 */
export function collectNodeViews(
  main: NodeClusterView,
  others: {
    clusterState: ClusterState
    answers: ReadonlyMap<string, NodeClusterView>
    /** Nodes that can be asked directly. */
    known: ReadonlySet<string>
  },
): NodeClusterView[] {
  const { clusterState, answers, known } = others
  const members = [...clusterState.nodes.values()].filter((node) => node.name !== main.node && !node.ghost)
  return [
    main,
    ...members.map(
      ({ name }) =>
        answers.get(name) ?? {
          node: name,
          status: null,
          ha: null,
          readAt: null,
          notAsked: known.has(name) ? ('not-yet' as const) : ('no-address' as const),
        },
    ),
  ]
}

/** Nodes that can be read from, including one that the cluster has lost but that answers Steward. */
export const isNodeReadable = (node: NodeRow | null | undefined): boolean => reachOf(node).answers

/** A node that is on accepts at once, and users should not wait longer than this to learn that it is off. */
const connectMs = 3_000

/**
 * `connects`: its host accepts a connection, so it is on. `greets`: its API also starts TLS, so it is neither frozen
 * nor stuck.
 */
export type ReachabilityLevel = 'connects' | 'greets'

export const createReachabilityProbe = (transport: PveTransport) => async (node: string, reach: ReachabilityLevel) => {
  const endpoint = [...transport.endpoints(), ...transport.aside()].find(({ name }) => name === node)
  return endpoint !== undefined && (reach === 'greets' ? greets(endpoint) : connects(endpoint))
}
type Place = { host: string; port: number }

const greets = ({ host, port }: Place) =>
  probeCertificate({ host, port, isAllowedAddress, timeoutMs: connectMs }).then(
    () => true,
    () => false,
  )

export const connects = ({ host, port }: Place) =>
  new Promise<boolean>((resolve) => {
    if (isIP(host) && !isAllowedAddress(host)) return resolve(false)
    const socket = connect({ host, port, lookup: guardedLookup(isAllowedAddress) })
    const end = (is: boolean) => {
      clearTimeout(timer)
      socket.destroy()
      resolve(is)
    }
    const timer = setTimeout(() => end(false), connectMs)
    socket.once('connect', () => end(true))
    socket.once('error', () => end(false))
  })

export const nodesThatResponded = (transport: PveTransport): Set<string> =>
  new Set(transport.health().flatMap(({ name, lastAnswerAt }) => (lastAnswerAt === null ? [] : [name])))
