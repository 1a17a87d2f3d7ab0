import type { AnyRule } from './define-rule.ts'
import type { InputName } from './rule-input.ts'

/** The default time that a problem must last before it is shown. Most transient faults are over by then. */
export const defaultConfirmSec = 30

/**
 * How each rule input changes over time:
 * - `lasting`: settings and records, which stay as they are until a user acts.
 * - `passing`: states and measurements, which can change at any moment.
 * - `context`: lists that only tell a rule which objects exist.
 */
const kinds: Readonly<Record<InputName, 'lasting' | 'passing' | 'context'>> = {
  guests: 'context',
  nodes: 'context',
  storages: 'context',
  tasks: 'context',
  failedTasks: 'context',

  backupJobs: 'lasting',
  backupResults: 'lasting',
  brokenBackups: 'lasting',
  cloudInit: 'lasting',
  clusterNodes: 'lasting',
  clusterOptions: 'lasting',
  firewall: 'lasting',
  nodeFirewalls: 'lasting',
  guestFirewalls: 'lasting',
  goneStorages: 'lasting',
  guestConfigs: 'lasting',
  haResources: 'lasting',
  installations: 'lasting',
  newestBackups: 'lasting',
  nodeDns: 'lasting',
  nodeHosts: 'lasting',
  nodeCertificates: 'lasting',
  nodeDisks: 'lasting',
  nodeJournals: 'lasting',
  nodeLayout: 'lasting',
  nodeNetwork: 'lasting',
  nodePackages: 'lasting',
  nodeQemu: 'lasting',
  nodeRepositories: 'lasting',
  nodeSubscription: 'lasting',
  nodeThinPools: 'lasting',
  nodeZfs: 'lasting',
  notBackedUp: 'lasting',
  snapshots: 'lasting',
  storageConfig: 'lasting',
  storedDisks: 'lasting',
  users: 'lasting',
  vnets: 'lasting',

  agents: 'passing',
  ceph: 'passing',
  corosyncRestart: 'passing',
  failingTargets: 'passing',
  guestUpdates: 'passing',
  guestUsage: 'passing',
  ha: 'passing',
  lockedDevices: 'passing',
  ups: 'passing',
  networkChange: 'passing',
  newerVersions: 'passing',
  nodeAttachments: 'passing',
  unfinishedSetup: 'passing',
  nodeLinks: 'passing',
  nodeReplication: 'passing',
  nodeServices: 'passing',
  nodeStatus: 'passing',
  nodeTime: 'passing',
  nodeUsage: 'passing',
  observed: 'passing',
  overload: 'passing',
  ownData: 'passing',
  settingsCopy: 'lasting',
  plannedChanges: 'passing',
  pveMessages: 'passing',
  pvestatd: 'passing',
  qemuAnswers: 'passing',
  quorum: 'passing',
  removedGuests: 'passing',
  restoreTests: 'passing',
  schedules: 'passing',
  stoppingNodes: 'passing',
  runningGhosts: 'passing',
  resolvers: 'lasting',
  pageDiagnoses: 'passing',
  tileReports: 'passing',
  tilePages: 'passing',
}

type Timing = Pick<AnyRule, 'needs' | 'lasting' | 'confirmSec' | 'atOnce' | 'secondReading'>

/** Whether a rule's problem persists until a user acts; null if neither the rule nor its inputs determine that. */
export function isPersistentProblem(rule: Timing): boolean | null {
  if (rule.lasting !== undefined) return rule.lasting
  if (rule.confirmSec !== undefined || rule.atOnce || rule.secondReading) return false
  if (rule.needs.some((name) => kinds[name] === 'passing')) return false
  return rule.needs.some((name) => kinds[name] === 'lasting') ? true : null
}

/** How long a problem has to last before it is shown. */
export const confirmSecOf = (rule: Timing): number =>
  rule.confirmSec ?? (rule.atOnce || isPersistentProblem(rule) ? 0 : defaultConfirmSec)
