import type { GuestAddress, GuestBackup } from '@steward/contracts'
import type { RuleInput } from '@steward/diagnostics'
import type { CallReply } from '@steward/pve-client'
import type { BackupLog, ConfigValues, PveNodeStatus, PveTask, StoredSettings } from '@steward/pve-format'
import type { GuestConfigSummary, NodeClusterView } from '@steward/cluster-state'
import type { BackupTaskRecord, ObservedJob } from '../../data/store/tables/backup-history.ts'
import { createBackupCatalog, type BackupCatalog, type CatalogSources } from '../../backups/catalog/catalog.ts'
import { createReadingStore, emptyReadingSet, type ReadingSet, type ReadingStore } from './reading-store.ts'
import { createStorageChecks, type StorageChecks } from './storages/checks.ts'

/** Lists that are read only for the settings history, by call name. */
export type SettingsHistoryLists = {
  readonly [Name in 'acl' | 'roles' | 'groups' | 'haRules' | 'clusterConfigNodes']: ReadingSet<CallReply<Name>>
}

/**
 * A finished backup task. `at` is its end; `results` says by VMID whether each guest's backup succeeded. `log` is null
 * if the log has not been read: a task for several guests then has no results.
 */
export type FinishedBackupTask = {
  upid: string
  startedAt: number
  at: number
  results: ReadonlyMap<string, boolean>
  log: BackupLog | null
  /** The status of a failed task. */
  error?: string
}

/** Readings that are made node by node or guest by guest. */
export type RoundResults = {
  inputs: ReadingStore
  /** How often each reading that others depend on has changed, by `name/target`. */
  readingChanges: Map<string, number>
  versioned: SettingsHistoryLists
  /** The same for editable lists, by their kind. */
  entries: Record<string, ReadingSet<readonly { id: string; settings: StoredSettings }[]>>
  /** The VMIDs of restore tests' copies, which the cluster state leaves out. */
  testCopies: readonly number[]
  /** Guests whose configuration has the agent switched on. */
  agentEnabled: Set<string>
  /** The scopes of firewalls that are in use, or that a user has opened. They are read completely. */
  trackedFirewalls: Set<string>
  nodeDetails: Map<string, PveNodeStatus>
  /** When each node's details were read (Unix seconds). */
  detailsReadAt: Map<string, number>
  /** The size of ZFS's cache on each node; undefined if PVE does not report it. */
  arc: Map<string, { bytes: number | undefined; readAt: number }>
  guestConfigs: Map<string, GuestConfigSummary>
  /** Names and disks from before Steward's start, or from another node than the guest's own. */
  lastKnownGuests: Map<string, { name: string | null; values?: ConfigValues; readAt: number }>
  /** Why each guest's configuration was due when it was read. A newer reason makes the reading outdated. */
  configReadAs: Map<string, string>
  /** The configuration with which a run has just verified its last step. It saves the reading that follows the run. */
  verifiedConfigs: Map<string, { rows: CallReply<'qemuPending'>; readAt: number }>
  /**
   * When a guest's configuration last became outdated without a task that says so (Unix seconds): it appeared, perhaps
   * under the number of another one, was being made, or was restarted with pending changes.
   */
  outdatedAt: Map<string, number>
  /** The end of the last task that changed a guest's configuration. PVE's list drops a task after 25 newer ones. */
  changedAt: Map<string, number>
  /** The last addresses that each container or guest agent has reported. They stay while the guest is off. */
  reportedAddresses: Map<string, readonly GuestAddress[]>
  /** When a VM's agent last failed to report its addresses (Unix seconds). */
  agentFailedAt: Map<string, number>
  /** When PVE last refused the reading account access to a VM's agent (Unix seconds). */
  agentRefusedAt: Map<string, number>
  /** The finished backup tasks of each node. */
  backupRuns: ReadingSet<readonly FinishedBackupTask[]>
  /** When the oldest backup task began that was running when a node's tasks were read. */
  backupRunningSince: Map<string, number>
  /** The stored tasks, by ID. A change also raises the version of `backupRuns`. */
  backupRecords: Map<string, BackupTaskRecord>
  /** Each node's vzdump.conf. Only read if a job relies on it. */
  backupDefaults: ReadingSet<CallReply<'backupDefaults'>>
  observedJobs: readonly ObservedJob[]
  guestSince: (vmid: string) => number
  nowSec: () => number
  backups: BackupCatalog
  /** Complete lists of backups by storage, until the backup history has stored them. */
  /** The storages whose backups the reading account may list itself. */
  listedByReader: Set<string>
  backupListings: Map<string, { listedAt: number; backups: readonly GuestBackup[] }>
  storageChecks: StorageChecks
  /** Bytes of each storage that are neither used nor available, by `node/storage`. */
  reserved: Map<string, number>
  /** Each node's failed tasks of the last day, and later tasks of the same objects. */
  failures: Map<string, readonly PveTask[]>
  /** Replaced as a whole, so that the rules notice a change. */
  failedTasks: RuleInput['failedTasks']
  /** By node, the start of a `stopall` task that is known not to belong to a shutdown of the node. */
  bulkStops: Map<string, number>
  /** The nodes' own views of the cluster, where they were asked directly. */
  answers: Map<string, NodeClusterView>
  /** When a node that had answered before stopped accepting connections (Unix seconds). */
  unreached: Map<string, number>
  /** When a node accepted a connection and sent nothing: it may be frozen. */
  hung: Map<string, number>
  history: Map<string, { from: number; step: number; cpu: (number | null)[]; memory: (number | null)[] }>
}

export const emptyRoundResults = (
  sources: CatalogSources & { nowSec?: () => number } = {},
  inputs = createReadingStore(),
): RoundResults => ({
  inputs,
  backups: createBackupCatalog(inputs, sources),
  readingChanges: new Map(),
  versioned: {
    acl: emptyReadingSet(),
    roles: emptyReadingSet(),
    groups: emptyReadingSet(),
    haRules: emptyReadingSet(),
    clusterConfigNodes: emptyReadingSet(),
  },
  entries: {},
  testCopies: [],
  agentEnabled: new Set(),
  trackedFirewalls: new Set(),
  nodeDetails: new Map(),
  detailsReadAt: new Map(),
  arc: new Map(),
  guestConfigs: new Map(),
  lastKnownGuests: new Map(),
  configReadAs: new Map(),
  verifiedConfigs: new Map(),
  outdatedAt: new Map(),
  changedAt: new Map(),
  reportedAddresses: new Map(),
  agentFailedAt: new Map(),
  agentRefusedAt: new Map(),
  backupRuns: emptyReadingSet(),
  backupRunningSince: new Map(),
  backupRecords: new Map(),
  backupDefaults: emptyReadingSet(),
  observedJobs: [],
  guestSince: sources.guestSince ?? (() => 0),
  nowSec: sources.nowSec ?? (() => 0),
  listedByReader: new Set(),
  backupListings: new Map(),
  storageChecks: createStorageChecks(sources.nowSec ?? (() => 0)),
  reserved: new Map(),
  failures: new Map(),
  failedTasks: { value: { logs: new Map(), starts: new Map() }, readAt: 0, call: 'GET /nodes/{node}/tasks/{upid}/log' },
  bulkStops: new Map(),
  answers: new Map(),
  unreached: new Map(),
  hung: new Map(),
  history: new Map(),
})

/** What was stored about a guest, unless its VMID has passed to another one since. */
export function lastKnownGuest({ lastKnownGuests, guestSince, outdatedAt }: RoundResults, vmid: string) {
  const known = lastKnownGuests.get(vmid)
  return known && known.readAt >= Math.max(guestSince(vmid), outdatedAt.get(vmid) ?? 0) ? known : undefined
}

/** The last known disks and protection of a guest whose node may be dead. */
export const lastKnownConfig = (gathered: RoundResults, vmid: string): ConfigValues | undefined =>
  gathered.inputs.guestConfigs.read.get(vmid)?.value.values ?? lastKnownGuest(gathered, vmid)?.values
