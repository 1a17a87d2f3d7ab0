import {
  PveError,
  type CallArgs,
  type CallOptions,
  type PveApi,
  type CallName,
  type CallReply,
} from '@steward/pve-client'
import type { GuestNow, ExternalClient, PveReader, CallTarget } from '@steward/runbooks'
import { nullIfUnreadable } from '@steward/runbooks'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { Diagnosis } from '../../../health/problems/diagnosis.ts'
import type { StuckView } from '../../../health/problems/stuck.ts'
import type { ClusterPoller } from '../../../pve/readers/cluster-poller.ts'
import type { Clock } from '../../../runtime/clock.ts'
import type { GuestUpdateSources } from '../../../updates/guests/reader-sources.ts'
import { toEngineError } from '../execute/errors.ts'
import type { SharedGuests } from './guest/shared-guests.ts'
import type { ShellReads } from './shell-reads.ts'
import type { ReadCache, ReferenceCache } from './read-cache.ts'

/** The subset of a cluster view that a run reads. */
export type ReaderView = StuckView & {
  poller: Pick<ClusterPoller, 'clusterState' | 'readings' | 'gathered'> &
    Partial<Pick<ClusterPoller, 'configsNow' | 'unreadConfigs' | 'listsNow' | 'readNow'>>
  /** The diagnosis; empty where no rules run. */
  diagnosis: Partial<
    Pick<
      Diagnosis,
      'outcomeForPlans' | 'forecast' | 'inputs' | 'findings' | 'stoppingNodes' | 'knowledge' | 'diskHistories'
    >
  >
  refresh?: () => void
}

export type ReaderDeps = {
  cluster: Pick<Cluster, 'userAccess'> & Partial<Pick<Cluster, 'record' | 'reader' | 'installations' | 'powerCutFor'>>
  user: string
  clock: Clock
  /** PVE's API with the user's newest ticket; throws TicketExpired without one. */
  api: () => PveApi
  clusterView: () => ReaderView
  /** For a schedule's token: what its owner may see, which decides whether a problem is named. */
  ownerAccess?: ReaderView['view']['access'] | undefined
  /** Called with each guest that was read individually. */
  onGuest?: (guest: GuestNow) => void
  onConfig?: ((vmid: number, rows: CallReply<'qemuPending'>) => void) | undefined
  /** The readings that the child runs of a batch share. */
  shared?: SharedGuests | undefined
  cache?: ReadCache | undefined
  referenceCache?: ReferenceCache | undefined
  /** Removes the run's secrets from PVE's messages. */
  hide?: (text: string) => string
  /** Read-only commands over SSH; left out where there is no SSH access. */
  shell?: ShellReads
  /** Connections to other clusters and nodes; left out where only this cluster can be read. */
  reach?: TargetConnector
  entry?: PveReader['entry']
  outside: ExternalClient
  /** The address of the request that has planned or started the run. */
  requestAddress?: string
  trustFor?: PveReader['trustFor']
  /** VMIDs that other runs are about to use. */
  promised?: () => Promise<ReadonlySet<string>>
  /** Stores the screenshot of a restore test. */
  saveScreenshot?: (mark: string, png: Buffer) => Promise<void>
  guestUpdates?: GuestUpdateSources
  dependents?: PveReader['access']['dependents']
  sessions?: { count: PveReader['access']['countSessions']; end: PveReader['access']['endSessions'] }
  moveRecords?: PveReader['access']['moveRecords']
  leftovers?: PveReader['cluster']['leftovers']
  savedWith?: PveReader['cluster']['savedWith']
  changesOf?: PveReader['cluster']['changesOf']
}

/** The context that all sections of a run's PVE reader share. */
export type ReaderContext = Pick<ReaderDeps, 'api' | 'clusterView' | 'clock' | 'cluster' | 'user' | 'shared'> & {
  /** For a diagnosis that compares readings from different moments. */
  uncachedApi: ReaderDeps['api']
  /** One call's data, with its errors translated. */
  fetchData: <Name extends CallName>(
    name: Name,
    args?: CallArgs<Name>,
    options?: CallOptions,
  ) => Promise<CallReply<Name>>
  clusterState: () => ReturnType<ClusterPoller['clusterState']>
  /** The cluster state as read with the user's own ticket, while Steward has not polled any node yet. */
  unread: () => Promise<ReturnType<ClusterPoller['clusterState']> | null>
  may: PveReader['may']
}

/** The API for the cluster's status: the reading token's, if the user may not read it. */
export const auditorApi = ({ api, cluster, may }: Pick<ReaderContext, 'api' | 'cluster' | 'may'>): PveApi =>
  may('/', 'Sys.Audit') ? api() : (cluster.reader?.() ?? api())

/** Whether this is a child run of a very large batch, which must not send requests of its own. */
export const isLargeBatchChild = ({ shared }: ReaderContext): boolean => shared !== undefined && !shared.isHandful

/** `nullIfUnreadable` for a direct call to PVE, whose errors are not translated yet. */
export const nullIfCallFails = (error: unknown): null => nullIfUnreadable(toEngineError(error))

/** Treats what the user may not see as missing. */
export function nullIfForbidden(error: unknown): null {
  if (error instanceof PveError && error.kind === 'forbidden') return null
  throw error
}
/** A connection to PVE, together with the known state of its cluster. */
export type PveConnection = Pick<ReaderDeps, 'cluster' | 'user' | 'api' | 'clusterView' | 'entry'>

/** Returns the connection for the target of a call or reading. */
export type TargetConnector = (target: CallTarget) => Promise<PveConnection>
