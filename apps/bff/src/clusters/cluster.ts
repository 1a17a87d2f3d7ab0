import type {
  Connection,
  RecentConnectionChange,
  FindingRow,
  Freeze,
  GuestRow,
  Realm,
  ChangedTopic,
  UpsStatus,
} from '@steward/contracts'
import type { PveApi, PveAuth, PveTransport } from '@steward/pve-client'
import type { PowerCut, RunRecord } from '@steward/runbooks'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import type { AccessFilter } from '../pve/permissions/visibility.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import type { HangGuard } from '../pve/readers/scheduler/hang-guard.ts'
import type { Installations } from '../rebuild/installations/installations.ts'
import type { ConfirmedWebPages } from '../health/web-checks/confirmed-pages.ts'
import type { PageResponse } from '../health/web-checks/request.ts'
import type { GuestIdentities } from './guest-identities.ts'
import type { NewObjectTracker } from './new-objects.ts'
import type { UserAccess } from './user-access.ts'
import type { ClusterView } from './views.ts'
import type { Repair } from '../health/problems/recent-repairs.ts'
import type { ShownByRun } from '../health/problems/shown-problems.ts'
import type { IncidentStatus, IncidentTracker } from '../health/incidents/tracker.ts'

/** One connected cluster: its connection, its readers, and its views for users with different access. */
export type Cluster = {
  record: StoredConnection
  readonly transport: PveTransport
  readonly guard: HangGuard
  api(auth: PveAuth): PveApi
  userAccess: Map<string, UserAccess>
  /** The cluster as this user may see it; null if nothing has been read for them (sign-in mode without a ticket). */
  clusterView(user: string): ClusterView | null
  /** The token's readings through the given access filter; null in sign-in mode. */
  clusterViewWith(access: AccessFilter): ClusterView | null
  /** The unfiltered view of the cluster, for the command line. */
  terminalView(): ClusterView | null
  setUserAccess(viewer: UserAccess, keep: boolean): Promise<void>
  readonly newObjects: NewObjectTracker
  readonly identities: GuestIdentities
  readonly installations: Installations
  readonly webPages: ConfirmedWebPages
  /** Requests a guest's confirmed web page now; null if it has none. */
  checkWebPage(vmid: string): Promise<PageResponse | null>
  statusOfPage(url: string): Promise<number | null>
  /** A guest's unfiltered row. */
  guest(vmid: string): GuestRow | undefined
  /**
   * Reveals new objects up to this count. Called once the permissions of all users with an open page have been
   * refreshed.
   */
  showNewObjects(upTo: number): void
  /** The poller that the reading token fills; null in sign-in mode. */
  sharedPoller(): ClusterPoller | null
  /** The shared poller, or else a user's. For background work: unlike a view, it does not count as a waiting client. */
  anyPoller(): ClusterPoller | null
  /** The problems that the token's readings show; null in sign-in mode, where nothing is read while no page is open. */
  sharedFindings(): ReadonlyMap<string, FindingRow> | null
  readonly incidents: Pick<IncidentTracker, 'all' | 'markSeen'>
  /** Brings the incidents up to date, also while PVE does not answer; null in sign-in mode. */
  followIncidents(): IncidentStatus | null
  upsStatus(): UpsStatus | null
  /** null unless this is the token of the automatic shutdown. */
  powerCutFor(user: string): PowerCut | null
  /** Sends the messages about the cluster's existing problems now. */
  tellNow(): Promise<void>
  /** Whether readings, checks and saving work. A cluster that does not respond is not Steward's fault. */
  isWell(): boolean
  /** Whether Steward has stopped polling PVE, for any reason. */
  isStalled(): boolean
  /** Notifies open pages when reading has stalled or resumed; a stalled poller sends nothing by itself. */
  reportStall(): void
  /** Replaces the readers, whose remembered times are wrong after the wall clock was set. */
  restartReading(): Promise<void>
  /** The nodes that the cluster lists, as far as it has been read. */
  members(): string[]
  /** The number of guests. In sign-in mode, the most that any one user sees. */
  guestCount(): number
  /** PVE's API with the account that reads now: the token or a signed-in user. */
  reader(): PveApi | null
  /** PVE's API with the session of a user who has one of these privileges, which the reading token lacks. */
  signedInWith(path: string, privileges: readonly string[]): PveApi | null
  /** Starts polling for a user in sign-in mode. Polling ends with that user's last session. */
  attend(user: string): void
  dismiss(user: string): Promise<void>
  connection(): Connection
  realms: Realm[] | null
  /** A recent change of the connection, to show to users who sign in. */
  news(): RecentConnectionChange | null
  noteNews(news: RecentConnectionChange): Promise<void>
  /** Applies a changed record: endpoints, token, reading mode. */
  apply(record: StoredConnection): Promise<void>
  /** Reads everything soon, after a change to data that is read rarely. */
  wake(): void
  /** While a page is open: reads the data behind open problems again, so that a fixed one goes away. */
  recheck(): Promise<void>
  /** Set while all changes to the cluster are paused. */
  readonly freeze: Freeze | null
  changeFreeze(freeze: Freeze | null): Promise<void>
  /** How many low-priority requests fit into the request budget now. */
  room(): number
  /** Records a guest's state that a run has just read to confirm its change. */
  noteGuest(guest: { vmid: number; status: string }): void
  /** Lets the problems that these runs repair close as soon as they are no longer found. */
  noteRepairs(repairs: readonly Repair[]): void
  noteShown(shown: ShownByRun): void
  /** A run has written to a guest, so earlier readings of it are outdated. */
  noteWritten(vmid: string): void
  /** Rebuilds the cluster state at once, after a change to data that Steward adds to the rows. */
  showChange(): void
  /** Applies the result of a restore test to all plans and lists. */
  reloadDamagedBackups(): Promise<void>
  /** Sends a changed run to everybody who has this cluster open. */
  publishRun(record: RunRecord): void
  /** Tells open pages to reload this data. */
  publishChange(topic: ChangedTopic): void
  prune(): void
  saveClusterState(): Promise<void>
  stop(): Promise<void>
}

export const nodeClockOffsets = (cluster: Cluster): number[] =>
  [...(cluster.sharedPoller()?.gathered().inputs.nodeTime.read.values() ?? [])].map(
    ({ value }) => value.time - value.askedAt,
  )
