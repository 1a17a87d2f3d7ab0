import type { ClusterStatus } from '@steward/contracts'
import {
  groupByCause,
  rules,
  runRules,
  type DetectedProblem,
  type MissingInput,
  type ObservedSince,
  type RuleOutcome,
  type RuleInputs,
} from '@steward/diagnostics'
import type { CallName } from '@steward/pve-client'
import type { PveResource } from '@steward/pve-format'
import {
  buildClusterState,
  emptyClusterState,
  type NodeClusterView,
  type ClusterState,
  type ClusterReadings,
} from '@steward/cluster-state'
import { emptyObservations, updateObservations } from '../../../apps/bff/src/health/problems/observations.ts'
import { newInputCache, ruleInputsOf } from '../../../apps/bff/src/health/problems/rule-inputs.ts'
import {
  readingNames,
  readingDefinitions,
  type ReadingName,
} from '../../../apps/bff/src/pve/readers/reading-definitions.ts'
import { clusterWideKey, type ReadingSet, type ReadingStore } from '../../../apps/bff/src/pve/readers/reading-store.ts'
import { emptyRoundResults } from '../../../apps/bff/src/pve/readers/round-results.ts'
import { collectNodeViews } from '../../../apps/bff/src/pve/readers/sources/node-views.ts'
import type { Recording } from '@steward/pve-recordings'
import {
  recordedReads,
  dataOf,
  newestRecording,
  pathParamsOf,
  recordingOf,
  errorStatusOf,
  responseTimeOf,
} from './recordings.ts'

/** A recorded moment of a cluster. */
export type RecordedMoment = {
  /**
   * The recording of `/cluster/resources` with which this moment begins, or else that of `/nodes`, which has the same
   * rows of nodes.
   */
  resources: string
  /** The time in Unix seconds, to observe the same responses later; by default the time of the recording. */
  at?: number
  /** Rows that were not recorded at this moment. The test says from which answers they are made. */
  inferred?: readonly PveResource[]
  /** Configurations that were not recorded. The test explains why they are right. */
  configs?: Readonly<Record<string, Record<string, string>>>
  /** Recordings of other moments that replace missing ones. The test explains why this is right. */
  instead?: Partial<Record<CallName, string>>
  /** Matches the names of the recordings of this moment: the same series, through the same node. */
  series: RegExp
  /** The node that was asked. */
  node: string
  /** The recorded views of other nodes at the same moment. */
  others?: readonly { node: string; series: RegExp }[]
  /**
   * A series of calls takes a few seconds. Responses up to this many seconds after the list (2 by default) belong to
   * the same moment.
   */
  sweepSec?: number
}

/** Readings that Steward derives from a call's response. All others are the response itself. */
const madeFrom: Partial<Record<ReadingName, CallName>> = {
  nodeZfs: 'nodeZfs',
  nodeNetwork: 'nodeNetwork',
  nodeDisks: 'nodeDisks',
  nodeTime: 'nodeTime',
  snapshots: 'qemuSnapshots',
  cloudInit: 'qemuCloudinit',
}
const callOf = (name: ReadingName): CallName | undefined => {
  const fact = readingDefinitions[name]
  return 'call' in fact ? fact.call : madeFrom[name]
}
const guestCalls = ['qemuPending', 'lxcPending', 'qemuConfig', 'lxcConfig'] as const

export type Finding = {
  rule: string
  on: string
  severity: string
  /** The rule of the finding under which this one is folded. */
  under: string | null
  /** Whether the finding has lasted as long as its rule requires, so that users are notified. */
  confirmed: boolean
}
export type ClusterObservation = {
  now: number
  clusterState: ClusterState
  readings: ClusterReadings
  cluster: ClusterStatus
  observed: ObservedSince
  parts: RuleInputs
  outcomes: RuleOutcome[]
  /** All findings, with the causes under which they are folded. */
  findings: Finding[]
}

/** Follows a cluster from recording to recording, with the memory of a running Steward. */
export function createReplayObserver(profile: 'home' | 'production' = 'home') {
  let clusterState: ClusterState = emptyClusterState
  let observed: ObservedSince = emptyObservations
  let readings: ClusterReadings | null = null
  const since = new Map<string, number>()
  return {
    look(moment: RecordedMoment): ClusterObservation {
      const first = recordingOf(moment.resources)
      const now = moment.at ?? responseTimeOf(first)
      const fresh = readingsOf(moment, first, clusterState)
      // If a section could not be read, the previous one is kept with its age.
      readings = {
        ...fresh,
        status: fresh.status ?? readings?.status ?? null,
        ha: fresh.ha ?? readings?.ha ?? null,
        tasks: fresh.tasks ?? readings?.tasks ?? null,
        configNodes: fresh.configNodes ?? readings?.configNodes ?? null,
      }
      clusterState = buildClusterState(readings, clusterState)
      // As in the running server, the other nodes are only known once the first cluster state has been built.
      readings.answers = answersOf(moment, now, clusterState)
      clusterState = buildClusterState(readings, clusterState)
      observed = updateObservations(observed, clusterState, now)
      const parts = ruleInputsOf(sourceOf(moment, { clusterState, readings, now }), observed, newInputCache())
      const outcomes = runRules(rules, parts, {
        profile,
        now,
        switches: new Map(),
        thresholds: new Map(),
        ignores: () => false,
      })
      return {
        now,
        clusterState,
        readings,
        cluster: clusterOf(clusterState, now),
        observed,
        parts,
        outcomes,
        findings: findingsOf(outcomes, since, now),
      }
    },
  }
}

const clusterOf = (clusterState: ClusterState, now: number): ClusterStatus => ({
  id: 'real',
  at: now,
  name: 'real',
  singleNode: clusterState.quorum.state === 'single-node',
  quorum: clusterState.quorum,
  version: '9.2.11',
  parts: [{ part: 'resources', readAt: now, error: null }],
  connection: { state: 'connected', since: now },
  requestsPerMinute: 1,
  requestBudget: 120,
  judgement: { complete: true, unchecked: [], saveFailed: false },
  freeze: null,
})

function part<T>(call: CallName, moment: RecordedMoment, until: number): T | null {
  const instead = moment.instead?.[call]
  const recording =
    instead === undefined ? newestRecording(call, { series: moment.series, until }) : recordingOf(instead)
  // The call's schema has validated the value.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return recording === null || errorStatusOf(recording) !== null ? null : (dataOf(call, recording) as T)
}

/**
 * Builds a guest's row of `/cluster/resources` from its `status/current`, with the same metrics and QEMU's run state as
 * the status.
 */
export function resourceRowFromStatus(name: string): PveResource {
  const recording = recordingOf(name)
  const kind = recording.path.includes('/lxc/') ? 'lxc' : 'qemu'
  const place = pathParamsOf(kind === 'lxc' ? 'lxcStatus' : 'qemuStatus', recording)
  const data = { ...Object(dataOf(kind === 'lxc' ? 'lxcStatus' : 'qemuStatus', recording)) }
  return {
    ...data,
    id: `${kind}/${place?.[1]}`,
    type: kind,
    node: place?.[0],
    vmid: Number(place?.[1]),
    status: data.qmpstatus ?? data.status,
    maxcpu: data.cpus,
    hastate: data.ha?.managed ? data.ha.state : undefined,
  }
}

const untilOf = (moment: RecordedMoment, now: number) => now + (moment.sweepSec ?? 2)

function readingsOf(moment: RecordedMoment, first: Recording, before: ClusterState): ClusterReadings {
  const now = moment.at ?? responseTimeOf(first)
  const until = untilOf(moment, now)
  return {
    now,
    resources: [...rowsOf(first), ...(moment.inferred ?? [])],
    status: part('clusterStatus', moment, until),
    tasks: part('clusterTasks', moment, until),
    ha: part('clusterHaStatus', moment, until),
    configNodes: part('clusterConfigNodes', moment, until),
    qdevice: part('clusterConfigQdevice', moment, until),
    answers: answersOf(moment, now, before),
    nodeDetails: new Map(),
    guestConfigs: new Map(),
    reportedAddresses: new Map(),
  }
}

function rowsOf(recording: Recording): PveResource[] {
  const call = pathParamsOf('nodes', recording) === null ? 'clusterResources' : 'nodes'
  // Both calls have rows of this type, and their schemas have checked them.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return dataOf(call, recording) as PveResource[]
}

function answersOf(moment: RecordedMoment, now: number, clusterState: ClusterState): NodeClusterView[] {
  const answer = (from: Pick<RecordedMoment, 'node' | 'series'>): NodeClusterView => {
    const until = untilOf(moment, now)
    const recording = newestRecording('clusterStatus', { series: from.series, until })
    return {
      node: from.node,
      status: part('clusterStatus', { ...moment, series: from.series }, until),
      ha: part('clusterHaStatus', { ...moment, series: from.series }, until),
      readAt: now,
      notAsked:
        recording === null
          ? 'not-yet'
          : recording.status === 403
            ? 'no-right'
            : recording.status === 200
              ? null
              : 'failed',
    }
  }
  const others = new Map((moment.others ?? []).map((other) => [other.node, answer(other)]))
  return collectNodeViews(answer(moment), {
    clusterState: clusterState,
    answers: others,
    known: new Set(clusterState.nodes.keys()),
  })
}

type Seen = { clusterState: ClusterState; readings: ClusterReadings; now: number }

function sourceOf(moment: RecordedMoment, { clusterState, readings, now }: Seen): Parameters<typeof ruleInputsOf>[0] {
  const gathered = emptyRoundResults()
  const reads = recordedReads.filter(
    (recording) => moment.series.test(recording.name) && responseTimeOf(recording) <= untilOf(moment, now),
  )
  for (const name of readingNames) {
    const call = callOf(name)
    if (call !== undefined) for (const recording of reads) addFact(gathered.inputs, name, call, recording)
  }
  for (const call of guestCalls) for (const recording of reads) addConfig(gathered.inputs, call, recording)
  for (const [id, values] of Object.entries(moment.configs ?? {}))
    gathered.inputs.guestConfigs.read.set(id, {
      value: { values, pending: [] },
      readAt: now,
      call: 'inferred',
    })
  const absent = (name: 'ha' | 'configNodes' | 'status', value: unknown) => ({
    part: name,
    readAt: value === null ? null : now,
    error: null,
  })
  return {
    clusterState: () => clusterState,
    readings: () => readings,
    readAt: () => now,
    gathered: () => gathered,
    status: () => ({
      parts: [
        absent('status', readings.status),
        absent('ha', readings.ha),
        absent('configNodes', readings.configNodes),
      ],
    }),
  }
}

function addFact(store: ReadingStore, name: ReadingName, call: CallName, recording: Recording) {
  const place = pathParamsOf(call, recording)
  if (place === null) return
  const key = name === 'snapshots' || name === 'cloudInit' ? (place[1] ?? '') : (place[0] ?? clusterWideKey)
  put(store, name, key, recording, () => {
    const data = dataOf(call, recording)
    if (name === 'nodeTime' && typeof data === 'object') return { ...data, askedAt: responseTimeOf(recording) }
    if (name === 'nodeNetwork') return { interfaces: data, changes: changesOf(recording) }
    return data
  })
}

/** Returns the pending network changes, which PVE sends next to `data`. */
function changesOf({ body }: Recording): string | null {
  const changes = body?.changes
  return typeof changes === 'string' ? changes : null
}

/** Converts both forms of a configuration to the one that the server makes from `/pending`. */
function addConfig(facts: ReadingStore, call: (typeof guestCalls)[number], recording: Recording) {
  const place = pathParamsOf(call, recording)
  const id = place?.[1]
  if (id === undefined) return
  put(facts, 'guestConfigs', id, recording, () => {
    const data = dataOf(call, recording)
    if (!Array.isArray(data)) return { values: withoutDigest(data), pending: [] }
    const rows: { key: string; value?: string; pending?: string; delete?: number }[] = data
    return {
      values: Object.fromEntries(rows.flatMap((row) => (row.value === undefined ? [] : [[row.key, row.value]]))),
      pending: rows.filter((row) => row.pending !== undefined || row.delete !== undefined),
    }
  })
}

/** The options without the digest, as in `/pending`. */
export const withoutDigest = (data: unknown): Record<string, string> =>
  Object.fromEntries(
    Object.entries(data ?? {}).flatMap(([key, value]) =>
      typeof value === 'string' && key !== 'digest' ? [[key, value]] : [],
    ),
  )

function put(facts: ReadingStore, name: ReadingName, key: string, recording: Recording, value: () => unknown) {
  // all.test.ts checks the recorded answers with the schemas.
  const store: ReadingSet = facts[name]
  const refusal = errorStatusOf(recording)
  if (refusal === null)
    store.read.set(key, { value: value(), readAt: responseTimeOf(recording), call: `GET ${recording.path}` })
  else if (!store.read.has(key)) store.missing.set(key, missingOf(recording, refusal))
  store.version += 1
}

const missingOf = ({ status }: Recording, message: string): MissingInput => ({
  reason: status === 403 ? 'no-right' : 'read-failed',
  message,
})

const confirmSec = new Map(rules.map((rule) => [rule.id, rule.confirmSec ?? 0]))

function findingsOf(outcomes: readonly RuleOutcome[], since: Map<string, number>, now: number): Finding[] {
  const found = outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
  const ids = new Set(found.map((finding) => finding.id))
  for (const id of since.keys()) if (!ids.has(id)) since.delete(id)
  for (const id of ids) if (!since.has(id)) since.set(id, now)
  const line = (finding: DetectedProblem, under: DetectedProblem | null): Finding => ({
    rule: finding.rule,
    on: `${finding.subject.kind}/${finding.subject.id}`,
    severity: finding.severity,
    under: under === null ? null : under.rule,
    confirmed: now - (since.get(finding.id) ?? now) >= (confirmSec.get(finding.rule) ?? 0),
  })
  return groupByCause(found).flatMap(({ cause, folded }) => [
    line(cause, null),
    ...folded.map((entry) => line(entry, cause)),
  ])
}
