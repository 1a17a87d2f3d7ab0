import { backupResultsOf } from '../../backups/results/backup-results.ts'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import {
  readingNames,
  readingDefinitions as factTable,
  type ReadingName,
} from '../../pve/readers/reading-definitions.ts'
import { clusterWideKey, type ReadingSet } from '../../pve/readers/reading-store.ts'
import { lastKnownGuest } from '../../pve/readers/round-results.ts'
import type {
  KeyedReadings,
  RuleInput,
  PveHaRow,
  MissingInput,
  ObservedSince,
  InternalRuleInput,
  RuleInputs,
  InputReading,
} from '@steward/diagnostics'
import { withoutFormerGuestTasks } from '../../clusters/guest-identities.ts'
import { createMetricsStripper } from '../../clusters/rows-without-metrics.ts'
import { findRemovedTargets, isNothingToRead, notReadYet, findUnreadTargets } from './unread-targets.ts'

/** Keeps the identity of unchanged inputs, so that only rules whose inputs changed run again. */
export type InputCache = {
  keys: Map<string, unknown>
  inputs: Map<string, unknown>
  readings: Map<ReadingName, { basis: readonly unknown[]; value: unknown }>
  steadyOf: ReturnType<typeof createMetricsStripper>
}
export const newInputCache = (): InputCache => ({
  keys: new Map(),
  inputs: new Map(),
  readings: new Map(),
  steadyOf: createMetricsStripper(),
})

export const emptyInternalInput: InternalRuleInput = {
  failingTargets: { value: [], readAt: 0, call: 'seen by Steward' },
  unfinishedSetup: {
    value: { updateTasks: [], sshNodes: { install: [], remove: [], outdated: [] } },
    readAt: 0,
    call: 'seen by Steward',
  },
  newerVersions: { value: [], readAt: 0, call: 'asked by Steward' },
  installations: { value: [], readAt: 0, call: 'seen by Steward' },
  resolvers: { value: [], readAt: 0, call: 'asked by Steward' },
  pageDiagnoses: { value: new Map(), readAt: 0, call: 'asked by Steward' },
  nodeLinks: { value: new Map(), readAt: 0, call: 'GET /nodes/…/report' },
  tilePages: { value: [], readAt: 0, call: 'asked by Steward' },
  tileReports: { value: [], readAt: 0, call: 'seen by Steward' },
  ups: { value: null, readAt: 0, call: 'asked by Steward' },
  lockedDevices: { value: [], readAt: 0, call: 'seen by Steward' },
  settingsCopy: { value: null, readAt: 0, call: 'seen by Steward' },
  ownData: { value: { fullFolder: null, backupFailure: null, rolledBackAt: null }, readAt: 0, call: 'seen by Steward' },
  overload: { value: null, readAt: 0, call: 'seen by Steward' },
  plannedChanges: { value: [], readAt: 0, call: 'seen by Steward' },
  schedules: { value: [], readAt: 0, call: 'seen by Steward' },
  restoreTests: { value: { failed: [], leftovers: [] }, readAt: 0, call: 'seen by Steward' },
  guestUpdates: { value: { failed: [], securityFixes: [] }, readAt: 0, call: 'seen by Steward' },
  removedGuests: { value: [], readAt: 0, call: 'seen by Steward' },
  corosyncRestart: { value: null, readAt: 0, call: 'sent by Steward' },
  networkChange: { value: null, readAt: 0, call: 'sent by Steward' },
  stoppingNodes: { value: [], readAt: 0, call: 'sent by Steward' },
  pveMessages: { value: [], readAt: 0, call: 'sent by PVE' },
}

/**
 * Builds the rule inputs from the poller's cluster state, its other readings, and the data that is read only for the
 * rules.
 */
export function ruleInputsOf(
  poller: ReadingsSource,
  observed: ObservedSince,
  memory: InputCache,
  own = emptyInternalInput,
  reused?: ReadonlyMap<string, number>,
): RuleInputs {
  const clusterState = poller.clusterState()
  const readings = poller.readings()
  const readAt = poller.readAt()
  const keep = <T>(name: string, key: unknown, make: () => T): T => {
    const held = memory.inputs.get(name)
    // Safe cast: each name is always cached by the same function, so the cached value has that function's type.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    if (held !== undefined && memory.keys.get(name) === key) return held as T
    const made = make()
    memory.keys.set(name, key)
    memory.inputs.set(name, made)
    return made
  }
  const list = <Row>(
    name: string,
    rows: ReadonlyMap<string, Row>,
    call: string,
  ): InputReading<readonly Row[]> | MissingInput =>
    readAt === null ? notReadYet : keep(name, rows, () => ({ value: [...rows.values()], readAt, call }))
  const { guests, nodes } = memory.steadyOf(clusterState)
  const ownTasks = () => {
    if (!reused?.size) return clusterState.tasks
    const fromClusterState = keep(
      'tasksByReuse',
      clusterState.tasks,
      () => new WeakMap<object, typeof clusterState.tasks>(),
    )
    return fromClusterState.getOrInsertComputed(reused, () => withoutFormerGuestTasks(clusterState.tasks, reused))
  }
  const gathered = poller.gathered()
  const { inputs: store } = gathered
  const once = <Value>(readingSet: ReadingSet<Value>): InputReading<Value> | MissingInput =>
    readingSet.read.get(clusterWideKey) ?? readingSet.missing.get(clusterWideKey) ?? notReadYet
  const each = <Value>(name: ReadingName, readingSet: ReadingSet<Value>): KeyedReadings<Value> | MissingInput => {
    if (readAt === null) return notReadYet
    // These values alone determine which targets are unread and which no longer exist.
    const basis = [
      readingSet.version,
      store.guestConfigs.version,
      guests,
      nodes,
      clusterState.storages,
      clusterState.tasks,
    ]
    const held = memory.readings.get(name)
    if (held?.basis.every((part, index) => part === basis[index]))
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a name always caches the same reading set
      return held.value as KeyedReadings<Value> | MissingInput
    const value = eachOf(name, readingSet)
    memory.readings.set(name, { basis, value })
    return value
  }
  const eachOf = <Value>(name: ReadingName, readingSet: ReadingSet<Value>): KeyedReadings<Value> | MissingInput => {
    const [refusal] = readingSet.missing.values()
    if (readingSet.read.size === 0 && (refusal || !isNothingToRead(name, gathered, clusterState)))
      return refusal ?? notReadYet
    const unread = findUnreadTargets(name, gathered, clusterState)
    const gone = findRemovedTargets(name, readingSet, clusterState)
    const key = `${readingSet.version} ${[...unread].map(([id, { reason }]) => `${id}:${reason}`).join()} ${[...gone].join()}`
    const there = <Entry>(entries: ReadonlyMap<string, Entry>) =>
      [...entries].filter(([id]) => !gone.has(id) && !unread.has(id))
    return keep(name, key, () => ({
      read: new Map(there(readingSet.read)),
      missing: new Map([...unread, ...there(readingSet.missing)]),
    }))
  }
  // Safe cast: each input has the type that the reading store declares for its name.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const gatheredInputs = Object.fromEntries(
    readingNames.map((name) => {
      const readingSet: ReadingSet = store[name]
      return [name, factTable[name].per === 'cluster' ? once(readingSet) : each(name, readingSet)]
    }),
  ) as Pick<RuleInputs, ReadingName>
  return {
    guests: list('guests', guests, 'GET /cluster/resources'),
    nodes: list('nodes', nodes, 'GET /cluster/resources, /cluster/status'),
    guestUsage: list('guestUsage', clusterState.guests, 'GET /cluster/resources'),
    nodeUsage: list('nodeUsage', clusterState.nodes, 'GET /cluster/resources, /cluster/status'),
    storages: list('storages', clusterState.storages, 'GET /cluster/resources'),
    tasks: list('tasks', ownTasks(), 'GET /cluster/tasks'),
    quorum: quorumInput(poller, keep),
    ha:
      readings.ha === null
        ? missingInput(poller, 'ha')
        : keep('ha', withoutTimes(readings.ha), (): InputReading<readonly PveHaRow[]> => ({
            value: readings.ha ?? [],
            readAt: readAt ?? 0,
            call: 'GET /cluster/ha/status/current',
          })),
    clusterNodes:
      readings.configNodes === null
        ? missingInput(poller, 'configNodes')
        : keep('clusterNodes', readings.configNodes, () => ({
            value: readings.configNodes ?? [],
            readAt: readAt ?? 0,
            call: 'GET /cluster/config/nodes',
          })),
    observed: keep('observed', observed, () => ({ value: observed, readAt: readAt ?? 0, call: 'seen by Steward' })),
    backupResults: backupResultsOf(gathered, clusterState).ruleInput,
    failedTasks: gathered.failedTasks,
    storedDisks: keep('storedDisks', guests, () => storedDisksOf(poller)),
    ...own,
    ...gatheredInputs,
  }
}

/**
 * Strips the timestamps that HA's services update every few seconds, in the rows and their status text, so that they do
 * not count as a change.
 */
const withoutTimes = (rows: readonly PveHaRow[]) =>
  JSON.stringify(rows, (key: string, value: unknown) =>
    key === 'timestamp' ? undefined : typeof value === 'string' ? value.replace(clockText, '') : value,
  )
const clockText = /\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}/

function storedDisksOf(poller: ReadingsSource): RuleInput['storedDisks'] {
  const entries = [...poller.clusterState().guests.values()].flatMap(({ id, unknown }) => {
    const values = unknown === null ? undefined : lastKnownGuest(poller.gathered(), id)?.values
    return values ? [[id, values] as const] : []
  })
  return { value: new Map(entries), readAt: poller.readAt() ?? 0, call: 'seen by Steward' }
}

function quorumInput(
  poller: ReadingsSource,
  keep: <T>(name: string, key: unknown, make: () => T) => T,
): RuleInput['quorum'] | MissingInput {
  const { quorum } = poller.clusterState()
  if (quorum.state === 'unknown')
    return {
      reason:
        quorum.unknown === 'no-right' ? 'no-right' : quorum.unknown === 'not-read-yet' ? 'not-read-yet' : 'read-failed',
      message: 'the quorum could not be determined',
    }
  const readAt = poller.status().parts.find((section) => section.part === 'status')?.readAt ?? 0
  return keep(
    'quorum',
    JSON.stringify({ ...quorum, views: quorum.views.map((view) => ({ ...view, readAt: null })) }),
    () => ({ value: quorum, readAt, call: 'GET /cluster/status, /cluster/ha/status/current' }),
  )
}

function missingInput(poller: ReadingsSource, name: 'ha' | 'configNodes'): MissingInput {
  const error = poller.status().parts.find((section) => section.part === name)?.error
  return error
    ? { reason: error.code === 'pve-refused' ? 'no-right' : 'read-failed', message: error.message }
    : notReadYet
}
