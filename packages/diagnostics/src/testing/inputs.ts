import type { QuorumStatus, StorageRow, TaskRow } from '@steward/contracts'
import type { AnyRule, MessageParams, Profile } from '../engine/define-rule.ts'
import type {
  KeyedReadings,
  RuleInput,
  GuestConfig,
  MissingInput,
  RuleInputs,
  InputReading,
} from '../engine/rule-input.ts'
import { runRule, type DetectedProblem, type RuleOutcome } from '../engine/run-rules.ts'

export { guestRow as guest, nodeRow as node } from '@steward/contracts/testing'

/**
 * The fixed current time of rule tests. The builders below each make a healthy object; pass only the values that should
 * differ.
 */
export const now = 1_800_000_000
export const testReading = <T>(value: T, call = 'GET /test'): InputReading<T> => ({ value, readAt: now - 5, call })
export const keyedTestReadings = <T>(
  values: Readonly<Record<string, T>>,
  missing: Readonly<Record<string, MissingInput>> = {},
): KeyedReadings<T> => ({
  read: new Map(Object.entries(values).map(([key, value]) => [key, testReading(value, `GET /nodes/${key}`)])),
  missing: new Map(Object.entries(missing)),
})
const notRead: MissingInput = { reason: 'not-read-yet', message: 'not read in this test' }

export const storage = (nodeName: string, name: string, values: Partial<StorageRow> = {}): StorageRow => ({
  id: `${nodeName}/${name}`,
  node: nodeName,
  storage: name,
  state: 'available',
  fault: null,
  unknown: null,
  kind: 'lvmthin',
  content: ['images', 'rootdir'],
  shared: false,
  used: 4e11,
  max: 1e12,
  free: null,
  ...values,
})
export const task = (values: Partial<TaskRow> = {}): TaskRow => ({
  id: 'UPID:alder:00000001:00000001:00000001:qmstart:100:root@pam:',
  node: 'alder',
  type: 'qmstart',
  subject: '100',
  user: 'root@pam',
  token: null,
  startedAt: now - 600,
  endedAt: now - 590,
  state: 'ok',
  exit: 'OK',
  unconfirmed: false,
  ...values,
})
export const quorum = (values: Partial<QuorumStatus> = {}): QuorumStatus => ({
  state: 'quorate',
  unknown: null,
  votes: ['alder', 'birch', 'cedar'].map((name) => ({ node: name, votes: 1, present: true })),
  expected: 3,
  needed: 2,
  present: 3,
  mayFail: 1,
  qdevice: null,
  views: [],
  statusIsStale: false,
  expectedLowered: false,
  ifFails: [],
  ifReturns: [],
  unheard: [],
  qdeviceAdvice: null,
  ...values,
})
export const config = (
  values: Readonly<Record<string, string>>,
  pending: GuestConfig['pending'] = [],
): GuestConfig => ({ values: { name: 'guest', cores: '2', memory: '4096', ...values }, pending })

/** Builds rule inputs for a test. Inputs that are not given count as "not read yet". */
export function inputsOf(values: Partial<RuleInput>): RuleInputs {
  const names: (keyof RuleInput)[] = [
    'guests',
    'nodes',
    'guestUsage',
    'nodeUsage',
    'storages',
    'tasks',
    'quorum',
    'ha',
    'haResources',
    'clusterNodes',
    'backupJobs',
    'backupResults',
    'notBackedUp',
    'storageConfig',
    'goneStorages',
    'ceph',
    'clusterOptions',
    'users',
    'vnets',
    'newestBackups',
    'runningGhosts',
    'guestConfigs',
    'snapshots',
    'agents',
    'firewall',
    'nodeFirewalls',
    'guestFirewalls',
    'qemuAnswers',
    'pvestatd',
    'cloudInit',
    'brokenBackups',
    'nodeStatus',
    'nodeServices',
    'nodeDisks',
    'nodeZfs',
    'nodeThinPools',
    'nodeNetwork',
    'nodeDns',
    'nodeHosts',
    'nodeLayout',
    'nodeCertificates',
    'nodePackages',
    'nodeQemu',
    'nodeAttachments',
    'nodeLinks',
    'nodeRepositories',
    'nodeSubscription',
    'nodeTime',
    'nodeJournals',
    'nodeReplication',
    'observed',
    'failingTargets',
    'newerVersions',
    'unfinishedSetup',
    'resolvers',
    'pageDiagnoses',
    'tilePages',
    'tileReports',
    'installations',
    'lockedDevices',
    'ups',
    'ownData',
    'settingsCopy',
    'overload',
    'plannedChanges',
    'schedules',
    'restoreTests',
    'guestUpdates',
    'removedGuests',
    'stoppingNodes',
    'networkChange',
    'corosyncRestart',
    'storedDisks',
    'failedTasks',
    'pveMessages',
  ]
  const blank = Object.fromEntries(names.map((name) => [name, notRead]))
  // `blank` has every name of RuleInput, which the return type cannot express.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return { ...blank, ...values } as RuleInputs
}

type Options = { profile?: Profile; thresholds?: Readonly<Record<string, number>> }

export const outcomeOf = (
  rule: AnyRule,
  values: Partial<RuleInput>,
  { profile = 'home', thresholds = {} }: Options = {},
): RuleOutcome =>
  runRule(rule, inputsOf(values), {
    profile,
    now,
    switches: new Map([[rule.id, true]]),
    thresholds: new Map(Object.entries(thresholds).map(([name, value]) => [`${rule.id}.${name}`, value])),
    ignores: () => false,
  })

/** The problems that a rule finds; throws if it was not checked or crashed, so that a test cannot pass by accident. */
export function findingsOf(rule: AnyRule, values: Partial<RuleInput>, options?: Options): DetectedProblem[] {
  const outcome = outcomeOf(rule, values, options)
  if (outcome.state === 'ok') return []
  if (outcome.state === 'found') return outcome.findings
  throw new Error(`${rule.id} was ${outcome.state}: ${JSON.stringify(outcome)}`)
}

/** The subjects of a rule's problems, e.g. ["guest/100"]. */
export const subjectsOf = (rule: AnyRule, values: Partial<RuleInput>, options?: Options): string[] =>
  findingsOf(rule, values, options).map((finding) => `${finding.subject.kind}/${finding.subject.id}`)
export const paramsOf = (rule: AnyRule, values: Partial<RuleInput>, options?: Options): MessageParams =>
  findingsOf(rule, values, options)[0]?.params ?? {}

/** Observations in which a node with the guest "photos" has lost quorum under HA's watchdog. */
export const isolated = (
  name: string,
  isolation: { since: number; bootedAt?: number; run?: number },
): RuleInput['observed'] =>
  testReading({
    lockSince: new Map(),
    stateSince: new Map(),
    wentOff: new Set(),
    storageUsed: new Map(),
    isolations: new Map([[name, { wasRunning: true, run: null, guests: ['photos'], bootedAt: null, ...isolation }]]),
  })
