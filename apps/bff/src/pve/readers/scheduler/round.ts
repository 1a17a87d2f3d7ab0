import type { SectionName } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { ClusterState } from '@steward/cluster-state'
import type { RenumberedGuest } from '@steward/runbooks'
import type { FailureSources } from '../../failures/sources.ts'
import type { Installations } from '../../../rebuild/installations/installations.ts'
import type { RoundResults } from '../round-results.ts'
import type { ReachabilityLevel } from '../sources/node-views.ts'
import type { PollIntervals } from './intervals.ts'

export type RoundContext = {
  api: PveApi
  /**
   * PVE's API with the session of a signed-in user who may see all backups of a storage; a read-only token does not see
   * them.
   */
  backupViewerOf: (storage: string) => PveApi | null
  /** PVE's API with the session of a signed-in user who may ask this VM's guest agent. */
  agentViewerOf?: ((vmid: string) => PveApi | null) | undefined
  /** Whether a user has switched this rule off. */
  isRuleOff?: ((rule: string) => boolean) | undefined
  /** The guests that got another VMID when their node joined. */
  renumbered?: (() => Promise<readonly RenumberedGuest[]>) | undefined
  failureSources?: FailureSources | undefined
  installations?: Installations | undefined
  signal: AbortSignal
  nowSec: () => number
  clusterState: ClusterState
  /** When its metrics were read (Unix seconds). */
  readAt: number
  gathered: RoundResults
  /** Names of the endpoints through which a node can be asked directly. */
  endpoints: ReadonlySet<string>
  /** Nodes that have answered Steward directly since it started: only their silence is a sign of trouble. */
  answeredBefore: ReadonlySet<string>
  /** Whether the node's proxy accepts a connection: if so, the node is on, whatever its API says. */
  reaches: (node: string, reach: ReachabilityLevel) => Promise<boolean>
  /** Whether the node answers, but needs seconds for it. */
  isSlow: (node: string) => boolean
  /** Nodes that were removed from the cluster and whose address is still known. */
  removed: readonly string[]
  /** Rebuilds the cluster state at once, for an update that is known before the reading has completed. */
  showNow?: () => void
  /** The endpoint that answered the cluster-wide calls: its own view is already known. */
  mainEndpoint: string | null
}

/**
 * A node, guest or storage that a round reads. A `due` that differs from the last one makes the target due at once; without
 * a `due` only the interval counts.
 */
export type PollTarget = {
  id: string
  due?: string
  /** The reason for `due` is a fault, which cannot be reported without this reading. */
  hasFault?: true
}

/** A kind of data that is polled target by target (node, guest or storage), each at its own interval. */
export type PollingRound = {
  id: string
  /**
   * The section that failures are reported under; null: they are not reported, because each value shows its own age or
   * that it is unknown.
   */
  section: SectionName | null
  everySec: PollIntervals
  /** The intervals to use instead in a cluster with up to a hundred guests. */
  everySecOfFew?: PollIntervals
  /** Needs a disk, a storage or a guest to answer, and may take half a minute. */
  slow?: true
  /** Needed for the most urgent problems: all due targets are read at once, beside everything else. */
  urgent?: true
  /** A user is waiting for it, so with a page open it may use the share of the budget for interactive requests. */
  usesReserve?: true
  /** Its targets with a fault go first, and may use that share even while no page is open. */
  explainsFaults?: true
  /** Never read at once, but in its turn, after everything else: no user waits for it. */
  last?: true
  /** Although `last`, it is read at once after the initial scan in a cluster with up to a hundred guests. */
  early?: true
  targets(context: RoundContext): readonly PollTarget[]
  read(target: PollTarget, context: RoundContext): Promise<void>
  /** After PVE refused a target for lack of permissions, it is tried again this much later. */
  refusedRetryMs: number
}

export const toPollTargets = (ids: readonly string[]): PollTarget[] => ids.map((id) => ({ id }))
