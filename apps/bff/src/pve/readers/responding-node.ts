import type { SectionStatus } from '@steward/contracts'
import type { PveApi, PveTransport } from '@steward/pve-client'
import type { NodeClusterView, GuestObservations, ClusterReadings } from '@steward/cluster-state'
import { dependenciesOf } from './guest-dependencies.ts'
import type { RoundResults } from './round-results.ts'
import type { brokenServiceOf } from './rounds/view-rounds.ts'
import type { RoundContext } from './scheduler/round.ts'
import { createReachabilityProbe, nodesThatResponded } from './sources/node-views.ts'
import { storageEvidenceOf } from './storages/evidence.ts'

export const emptyReadings = (
  gathered: RoundResults,
  observations?: Omit<GuestObservations, 'frozenAt'>,
): ClusterReadings => ({
  now: 0,
  resources: null,
  status: null,
  tasks: null,
  ha: null,
  configNodes: null,
  qdevice: null,
  answers: [],
  nodeDetails: gathered.nodeDetails,
  guestConfigs: gathered.guestConfigs,
  reportedAddresses: gathered.reportedAddresses,
  reserved: gathered.reserved,
  storageEvidenceOf: (storage) => storageEvidenceOf(storage, gathered),
  dependenciesOf: (guest) => dependenciesOf(guest, gathered.inputs),
  failures: gathered.failures,
  bulkStops: gathered.bulkStops,
  unreachedSince: gathered.unreached,
  observations: {
    ...(observations ?? { pageCheck: () => null, isInRun: () => false }),
    frozenAt(vmid) {
      const answer = gathered.inputs.qemuAnswers.read.get(vmid)
      return answer?.value === false ? answer.readAt : null
    },
  },
})

/** Reports through which endpoint each reply came: it shows that node's own view of the cluster. */
export const withEndpointTracking = (api: PveApi, note: (via: string) => void): PveApi => ({
  ...api,
  async call(name, args, options) {
    const reply = await api.call(name, args, options)
    note(reply.via)
    return reply
  },
})

export const respondingNodeOf = ({ status }: ClusterReadings): string | null =>
  status?.find((row) => row.type === 'node' && row.local)?.name ?? null

type Section = Pick<SectionStatus, 'readAt' | 'error'> & { via: string | null }
type RequestOptions = {
  status: Section | undefined
  ha: Section | undefined
  /** Since when the same nodes are online (Unix seconds): older reports of the HA manager do not count. */
  since?: number
  /** Why the node could not report on the cluster, if it gave a reason. */
  brokenService?: ReturnType<typeof brokenServiceOf>
}

/** The own view of the node that answered the cluster-wide calls. */
export function respondingNodeView(
  readings: ClusterReadings,
  { status, ha, since = 0, brokenService = null }: RequestOptions,
): NodeClusterView {
  // One node's response must not be completed with another's: in a split they contradict each other.
  const isOwnHa = !ha?.error && ha?.via === status?.via && (ha?.readAt ?? 0) >= since
  return {
    node: respondingNodeOf(readings) ?? status?.via ?? '',
    status: readings.status,
    ha: isOwnHa ? readings.ha : null,
    readAt: status?.readAt ?? null,
    notAsked:
      status?.error && brokenService !== null
        ? brokenService
        : readings.status !== null
          ? null
          : status?.error?.code === 'pve-refused'
            ? 'no-right'
            : 'failed',
  }
}

/** The round context values that come from the connections to the nodes. */
export const nodeReachability = (
  transport: PveTransport,
): Pick<RoundContext, 'endpoints' | 'answeredBefore' | 'reaches' | 'isSlow' | 'removed'> => ({
  endpoints: new Set(transport.endpoints().map(({ name }) => name)),
  answeredBefore: nodesThatResponded(transport),
  reaches: createReachabilityProbe(transport),
  isSlow: (node) => transport.isSlow(node),
  removed: transport.aside().map(({ name }) => name),
})
