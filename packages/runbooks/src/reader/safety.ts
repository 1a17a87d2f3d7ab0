import type { EffectKind, FindingArea, FindingSubject, LocalizedText, PlannedGuest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { GuestService, NetworkFault } from '@steward/verdicts/dependencies'
import type { VotesNow } from './cluster.ts'
import type { GuestNow, GuestLocation } from './guest.ts'
import type { FailoverFacts } from './failover.ts'

/** An effect with the objects that it touches. */
export type EffectTarget = { kind: EffectKind; node: string; vmid: number | null; storages: readonly string[] }

/** An object that a plan changes or relies on. For the cluster, `id` is an area such as `ha`, or empty for all. */
export type TouchedObject = {
  kind: 'guest' | 'node' | 'storage' | 'job' | 'cluster'
  id: string
  /** The node of a storage; by default any. */
  node?: string
  /** Only problems of these areas concern the plan; by default all. */
  areas?: readonly FindingArea[]
  /** The plan relies on the object without changing it. */
  isDependency?: true
  /** The plan also relies on the storages of this guest. */
  withStorages?: true
}

export type ProblemNow = {
  id: string
  rule: string
  /** The runbooks whose plans leave the problem out. */
  repairedBy: readonly string[]
  subject: FindingSubject
  params: Record<string, string | number>
  blocks: boolean
  /** Whether the problem is in the list of problems; false if a setting hides it there. */
  isListed: boolean
  /** The user may see the problem's subject. */
  isVisible: boolean
}
/** The open problems that concern an effect. `unchecked`: rules that could block the effect, but lack their inputs. */
export type ProblemsNow = { open: readonly ProblemNow[]; unchecked: readonly string[] }

/** The properties of a storage that decide what a snapshot there costs. */
export type SnapshotProperties = { kind: string; sparse: boolean; chained: boolean; pool: string | null }

export type HaNow = {
  /** The node of each resource that HA manages; empty while HA is disarmed. */
  resources: readonly { sid: string; node: string }[]
  /** Nodes whose watchdog is running. */
  watched: readonly string[]
  /** Nodes with a resource that HA takes for running. While disarmed, it notices no shutdown or migration. */
  serving?: readonly string[]
  /** The mode in which HA is disarmed, or is being disarmed. */
  disarmed?: 'freeze' | 'ignore'
}

export type CephNow = {
  /** The node's own OSDs and monitors that are up. */
  osds: readonly number[]
  monitors: readonly string[]
  /** The node's CephFS metadata servers. */
  metadataServers?: readonly string[]
  /** All nodes with an OSD or a monitor that is up. */
  hosts: readonly string[]
  /** Placement groups that are not active, or lack a copy. */
  degraded: number
  noout: boolean
  /** Ceph's message for errors and for full pools or OSDs; null if it reports none. */
  errors?: string | null
}

/** `node` is null for an OSD whose CRUSH bucket names no member. */
export type CephDaemon = { kind: 'osd' | 'mds' | 'mgr' | 'mon'; id: string; node: string | null }

/** Readings for the safety checks of effects. Each returns null if it cannot be read. */
export type SafetyReader = {
  /** Open problems that concern an effect, also snoozed and ignored ones. `checked`: rules whose input was just read. */
  problems(target: EffectTarget, checked: ReadonlySet<string>): Promise<ProblemsNow>
  /** The open warnings and critical problems of these objects. Sends no request. */
  problemsOf(objects: readonly TouchedObject[]): Promise<readonly ProblemNow[]>
  /** The problems that the rules would newly report about a guest. Sends no request. */
  forecast(guest: PlannedGuest): readonly Pick<ProblemNow, 'rule' | 'params'>[]
  /** The faults that its network would newly have. Sends no request. */
  networkForecast(
    guest: PlannedGuest,
  ): readonly { id: NetworkFault['id']; title: LocalizedText; detail: LocalizedText }[]
  /** null unless the automatic shutdown of a UPS is reading. */
  powerCut(): PowerCut | null
  /** What a running guest provides to others, with the names and VMIDs of those that the user may see. Sends no request. */
  dependents(vmid: number): readonly {
    service: GuestService
    name: string
    names: readonly string[]
    vmids: readonly number[]
    isCertain: boolean
  }[]
  /** The current configuration; in a batch, the one that was last read. */
  config(guest: GuestLocation): Promise<ConfigValues | null>
  /** The guests that the user may see, with their configurations as they were last read. */
  knownConfigs(): readonly (Pick<GuestNow, 'vmid' | 'kind'> & { values: ConfigValues })[]
  /** The properties of each storage, including those that the user may not see. */
  storageTraits(options?: { isFresh: true }): Promise<ReadonlyMap<string, SnapshotProperties>>
  /** The current usage of a node's storages, for which PVE opens them one by one; null in a batch. */
  usage(node: string): Promise<ReadonlyMap<string, { free: number | null; filled: number | null }> | null>
  /** The used share of the metadata of a node's thin pools, 0 to 1, by the storages in them. */
  thinMetadata(node: string): Promise<ReadonlyMap<string, number> | null>
  /** PVE's reason why the node cannot open the storage now; null if it can, or was not asked. */
  storageError(place: { node: string; storage: string }): Promise<string | null>
  /** The cluster's votes, counted again because the QDevice is rarely polled. `fresh`: throws if that fails. */
  votes(options?: { fresh: boolean }): Promise<VotesNow | null>
  ha(): Promise<HaNow | null>
  /** From the last poll. Sends no request. */
  failover(): Promise<FailoverFacts>
  /** The nodes that Steward can send calls to directly. */
  entryNodes(): Promise<readonly string[]>
  /** Ceph as seen from a node; `none` if the node has no Ceph. */
  ceph(node: string): Promise<CephNow | 'none' | null>
  /** All daemons of the cluster's own Ceph, also those that are down. */
  cephDaemons(): Promise<readonly CephDaemon[] | null>
  /** Asks Ceph whether these daemons may stop. `reason` is Ceph's own text. */
  cephMayStop(
    node: string,
    daemons: Pick<CephNow, 'osds' | 'monitors' | 'metadataServers'>,
  ): Promise<{ reason: string | null } | null>
}

export type PowerCut = {
  /** The mains are back, and nothing else calls for the shutdown. */
  keepsNodesOn: boolean
  /** The readings of the unfinished shutdown that a new one would replace. */
  previous: unknown
}
