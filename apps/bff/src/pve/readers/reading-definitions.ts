import type { CallName, CallReply } from '@steward/pve-client'
import type { KeyedReadings, InternalRuleInput, InputReading, RuleInput } from '@steward/diagnostics'
import type { PollIntervals } from './scheduler/intervals.ts'

/**
 * The names of the inputs that are read only for the rules. The others come from the cluster state or from Steward
 * itself.
 */
export type ReadingName = Exclude<
  keyof RuleInput,
  | 'guests'
  | 'nodes'
  | 'guestUsage'
  | 'nodeUsage'
  | 'storages'
  | 'tasks'
  | 'quorum'
  | 'ha'
  | 'clusterNodes'
  | 'observed'
  | 'storedDisks'
  | 'failedTasks'
  | 'backupResults'
  | keyof InternalRuleInput
>

/** The value type of each reading, as the rules get it. */
export type ReadingValues = {
  [Name in ReadingName]: RuleInput[Name] extends InputReading<infer Value>
    ? Value
    : RuleInput[Name] extends KeyedReadings<infer Value>
      ? Value
      : never
}

export type ReadingOptions = {
  /** `some-guests`: only guests whose configuration gives a reason to ask. */
  per: 'cluster' | 'node' | 'guest' | 'some-guests' | 'backup-server' | 'backup-storage'
  everySec: number
  /**
   * The interval while the cluster is healthy and no page is open, for data that changes slowly or only by user action.
   */
  calmSec?: number
  /** Needs a disk, a storage or a guest to answer, and may take half a minute. */
  slow?: true
  /** Needed for the most urgent problems, so it waits for nothing else. */
  urgent?: true
  /** Comes after everything else, and the overview does not wait for it: its problems have lasted long. */
  last?: true
  /** Although `last`, it is read right after the initial scan of a small cluster. */
  early?: true
  /** Another reading that rules compare this one with. This one is refreshed as soon as the other changes. */
  follows?: 'backupJobs' | 'storageConfig' | 'nodeRepositories'
}
/** A reading without a `call` whose reply is the value has its own implementation in reading-rounds.ts. */
type Definition<Name extends ReadingName> = ReadingOptions &
  ({ call: CallWithReply<ReadingValues[Name]> } | { call?: never })
type CallWithReply<Value> = { [Call in CallName]: CallReply<Call> extends Value ? Call : never }[CallName]

const hour = 3600

/** All readings in priority order: a due one is read before those below it. */
export const readingDefinitions = {
  backupJobs: { per: 'cluster', everySec: 120, calmSec: 1800, call: 'clusterBackup' },
  notBackedUp: { per: 'cluster', everySec: 600, calmSec: 1800, call: 'clusterNotBackedUp', follows: 'backupJobs' },
  storageConfig: { per: 'cluster', everySec: 600, calmSec: 1800, call: 'storageConfig', follows: 'backupJobs' },
  goneStorages: { per: 'cluster', everySec: hour, follows: 'storageConfig' },
  haResources: { per: 'cluster', everySec: 300, calmSec: 900, call: 'haResources' },
  ceph: { per: 'cluster', everySec: 60 },
  runningGhosts: { per: 'cluster', everySec: 60, urgent: true },
  clusterOptions: { per: 'cluster', everySec: hour, call: 'clusterOptions' },
  users: { per: 'cluster', everySec: hour, call: 'users' },
  vnets: { per: 'cluster', everySec: 1800 },
  nodeStatus: { per: 'node', everySec: 60, calmSec: 300, call: 'nodeStatus' },
  nodeTime: { per: 'node', everySec: 600, calmSec: 1800 },
  nodeServices: { per: 'node', everySec: 600, slow: true, call: 'nodeServices' },
  pvestatd: { per: 'cluster', everySec: 10, urgent: true },
  nodeReplication: { per: 'node', everySec: 300, call: 'nodeReplication' },
  nodeJournals: { per: 'node', everySec: 120, calmSec: 300 },
  nodeThinPools: { per: 'node', everySec: 900, slow: true, call: 'nodeLvmThin' },
  nodeZfs: { per: 'node', everySec: 900, slow: true },
  nodeNetwork: { per: 'node', everySec: 1800 },
  nodeRepositories: { per: 'node', everySec: 6 * hour, call: 'nodeAptRepositories' },
  nodeSubscription: { per: 'node', everySec: 12 * hour, call: 'nodeSubscription', follows: 'nodeRepositories' },
  nodeCertificates: { per: 'node', everySec: 6 * hour, call: 'nodeCertificates' },
  nodeHosts: { per: 'node', everySec: 6 * hour, last: true, early: true, call: 'nodeHosts' },
  nodeDns: { per: 'node', everySec: 6 * hour, last: true, early: true, call: 'nodeDns' },
  nodePackages: { per: 'node', everySec: 6 * hour, slow: true, call: 'nodeAptVersions' },
  // SMART values need the disks themselves to answer, and wake those that sleep.
  nodeDisks: { per: 'node', everySec: 6 * hour, slow: true },
  guestConfigs: { per: 'guest', everySec: 900, calmSec: 3600 },
  firewall: { per: 'cluster', everySec: hour, last: true, early: true },
  nodeFirewalls: { per: 'node', everySec: hour, last: true, early: true },
  nodeLayout: { per: 'node', everySec: 25 * hour, slow: true, last: true, early: true },
  nodeQemu: { per: 'node', everySec: 24 * hour, slow: true, last: true },
  nodeAttachments: { per: 'node', everySec: 180, calmSec: 600, last: true, early: true },
  snapshots: { per: 'guest', everySec: 2 * hour, last: true },
  qemuAnswers: { per: 'some-guests', everySec: 60, slow: true },
  cloudInit: { per: 'some-guests', everySec: hour, last: true },
  brokenBackups: { per: 'backup-server', everySec: hour, slow: true, last: true },
  newestBackups: { per: 'backup-storage', everySec: 12 * hour, slow: true, last: true },
  // A dead agent blocks a worker of the node for three seconds, so it is asked once in six hours, one node at a time.
  agents: { per: 'some-guests', everySec: 6 * hour, slow: true, last: true },
  guestFirewalls: { per: 'guest', everySec: 6 * hour, last: true, early: true },
} as const satisfies { [Name in ReadingName]: Definition<Name> }

export const intervalsOf = ({ everySec, calmSec = everySec }: ReadingOptions): PollIntervals => ({
  watched: everySec,
  idle: everySec,
  calm: calmSec,
})

export type ReadingScope = (typeof readingDefinitions)[ReadingName]['per']

// Safe cast: Object.keys loses the type of the table's keys.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
export const readingNames = Object.keys(readingDefinitions) as ReadingName[]
