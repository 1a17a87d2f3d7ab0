import type { CallName, CallReply } from '@steward/pve-client'
import type { ByKey, OwnInput, Read, RuleInput } from '@steward/diagnostics'
import type { Intervals } from './scheduler/pace.ts'

/** Rule input that is read for the rules alone. The rest comes from the picture or from Steward itself. */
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
  | keyof OwnInput
>

/** The value of each fact, as its rules get it. */
export type ReadingValues = {
  [Name in ReadingName]: RuleInput[Name] extends Read<infer Value>
    ? Value
    : RuleInput[Name] extends ByKey<infer Value>
      ? Value
      : never
}

export type Base = {
  /** `some-guests`: only guests whose configuration gives a reason to ask. */
  per: 'cluster' | 'node' | 'guest' | 'some-guests' | 'backup-server' | 'backup-storage'
  everySec: number
  /** Instead, while the cluster is well and no page is open: only people change it, or it changes slowly. */
  calmSec?: number
  /** Needs a disk, a storage or a guest to answer, and may take half a minute. */
  slow?: true
  /** Needed for the most urgent problems, so it waits for nothing else. */
  urgent?: true
  /** Comes after everything else, and the overview does not wait for it: its problems have lasted long. */
  last?: true
  /** Rules compare it with that fact, so it is read again as soon as that one has changed. */
  follows?: 'backupJobs' | 'storageConfig' | 'nodeRepositories'
}
/** Without a `call` whose reply is the value, the fact has its own reading in fact-rounds.ts. */
type Fact<Name extends ReadingName> = Base & ({ call: CallWithReply<ReadingValues[Name]> } | { call?: never })
type CallWithReply<Value> = { [Call in CallName]: CallReply<Call> extends Value ? Call : never }[CallName]

const hour = 3600

/** All facts, the most important first: one that is due is read before those below it. */
export const readingDefinitions = {
  backupJobs: { per: 'cluster', everySec: 600, calmSec: 1800, call: 'clusterBackup' },
  notBackedUp: { per: 'cluster', everySec: 600, calmSec: 1800, call: 'clusterNotBackedUp', follows: 'backupJobs' },
  storageConfig: { per: 'cluster', everySec: 600, calmSec: 1800, call: 'storageConfig', follows: 'backupJobs' },
  goneStorages: { per: 'cluster', everySec: hour, follows: 'storageConfig' },
  haResources: { per: 'cluster', everySec: 300, calmSec: 900, call: 'haResources' },
  ceph: { per: 'cluster', everySec: 60 },
  strangers: { per: 'cluster', everySec: 60, urgent: true },
  clusterOptions: { per: 'cluster', everySec: hour, call: 'clusterOptions' },
  users: { per: 'cluster', everySec: hour, call: 'users' },
  vnets: { per: 'cluster', everySec: 1800 },
  nodeStatus: { per: 'node', everySec: 60, calmSec: 300, call: 'nodeStatus' },
  nodeTime: { per: 'node', everySec: 600, calmSec: 1800 },
  nodeServices: { per: 'node', everySec: 600, slow: true, call: 'nodeServices' },
  pvestatd: { per: 'cluster', everySec: 10, urgent: true },
  nodeReplication: { per: 'node', everySec: 300, call: 'nodeReplication' },
  nodeThinPools: { per: 'node', everySec: 900, slow: true, call: 'nodeLvmThin' },
  nodeZfs: { per: 'node', everySec: 900, slow: true },
  nodeNetwork: { per: 'node', everySec: 1800 },
  nodeRepositories: { per: 'node', everySec: 6 * hour, call: 'nodeAptRepositories' },
  nodeSubscription: { per: 'node', everySec: 12 * hour, call: 'nodeSubscription', follows: 'nodeRepositories' },
  nodeCertificates: { per: 'node', everySec: 6 * hour, call: 'nodeCertificates' },
  nodePackages: { per: 'node', everySec: 6 * hour, slow: true, call: 'nodeAptVersions' },
  // SMART values need the disks themselves to answer, and wake those that sleep.
  nodeDisks: { per: 'node', everySec: 6 * hour, slow: true },
  guestConfigs: { per: 'guest', everySec: 900, calmSec: 3600 },
  snapshots: { per: 'guest', everySec: 2 * hour, last: true },
  qemuAnswers: { per: 'some-guests', everySec: 60, slow: true },
  cloudInit: { per: 'some-guests', everySec: hour, last: true },
  brokenBackups: { per: 'backup-server', everySec: hour, slow: true, last: true },
  newestBackups: { per: 'backup-storage', everySec: 12 * hour, slow: true, last: true },
  // A dead agent blocks a worker of the node for three seconds, so it is asked once in six hours, one node at a time.
  agents: { per: 'some-guests', everySec: 6 * hour, slow: true, last: true },
} as const satisfies { [Name in ReadingName]: Fact<Name> }

export const intervalsOf = ({ everySec, calmSec = everySec }: Base): Intervals => ({
  watched: everySec,
  idle: everySec,
  calm: calmSec,
})

export type ReadingScope = (typeof readingDefinitions)[ReadingName]['per']

// The table's own keys, which Object.keys forgets.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
export const readingNames = Object.keys(readingDefinitions) as ReadingName[]
