import type { Knowledge } from '@steward/causes'
import type { FindingRow, DiagnosisStatus, PlannedGuest, RuleSettings, RulesReply } from '@steward/contracts'
import {
  classifyAbsence,
  groupByCause,
  rules,
  type FailurePlace,
  type Absence,
  type AnyRule,
  type DetectedProblem,
  type ObservedSince,
  type RuleInputs,
  type RuleOutcome,
  type RuleRunSettings,
  type InternalRuleInput,
} from '@steward/diagnostics'
import { armedNodes } from '@steward/verdicts'
import type { FindingStore } from '../../data/store/tables/findings.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { isCheckComplete, summarizeMissingInputs } from './check-status.ts'
import { clampFindingTimes, clampInitialScanTime, clampObservedTimes } from './clamp-times.ts'
import { createDiagnosisSaver } from './diagnosis-saver.ts'
import { observeDisks } from './disk-observations.ts'
import { vmidOfFinding, advanceFindings, nextFindingTransitionAt, type FindingsState } from './finding-lifecycle.ts'
import { withRepairs } from './finding-repairs.ts'
import { compileIgnores } from './ignores.ts'
import {
  beginInitialScan,
  parseInitialScan,
  finishedInitialScan,
  advanceInitialScan,
  deferredNotifyTimeOf,
} from './initial-scan.ts'
import { meterLimitsOf } from './meter-limits.ts'
import { parseLastCheckedAt, updateObservations, serializeObservations, parseObservations } from './observations.ts'
import { withoutSeenEvents } from './past-events.ts'
import { newInputCache, ruleInputsOf } from './rule-inputs.ts'
import { observeVms } from './vm-observations.ts'
import { againAtOf, createRuleRunner } from './rule-runner.ts'
import { refuseOddThreshold, ruleRow, withChanges } from './rule-settings.ts'
import { createRecentRepairs, type Repair } from './recent-repairs.ts'
import { createShownProblems, type ShownByRun } from './shown-problems.ts'

/** Some rules depend on the time, so all of them run again this often even when nothing has changed. */
const rerunAllMs = 5 * 60_000
/** Earlier findings remain valid for this long after a restart. */
const findingsValidSec = 24 * 3600

const byId = new Map(rules.map((rule) => [rule.id, rule]))

/** Runs the rules on one poller's readings and tracks the findings over time. */
export type Diagnosis = {
  findings(): ReadonlyMap<string, FindingRow>
  /** Whether a finding was missing in the last reading, and only waits to be resolved. */
  isFading: (id: string) => boolean
  /** Evaluates the poller's current readings. `reused` has the times at which VMIDs passed to other guests. */
  update(poller: ClusterPoller, reused?: ReadonlyMap<string, number>): void
  /** Drops the findings, and their notes, of a guest whose VMID was reused. */
  forgetGuest(vmid: string): void
  noteRepairs(repairs: readonly Repair[]): void
  noteShown(shown: ShownByRun): void
  /** When time alone may change the findings, so that a new cluster state is needed (Unix seconds). */
  nextTurnAt(): number
  /** A rule's newest result, including the subjects that the settings ignore. */
  outcomeForPlans(rule: AnyRule): RuleOutcome | undefined
  /** The newest readings, unfiltered; null before the first. */
  inputs(): RuleInputs | null
  /** The problems that a planned change of a guest would add. */
  forecast(guest: PlannedGuest): DetectedProblem[]
  /** What the newest readings say about the place of a failure. */
  knowledge(place: FailurePlace): Knowledge
  /** The nodes that runs have told to reboot or shut down. PVE only shows that some seconds later. */
  stoppingNodes(): string[]
  /** Whether a run is shutting everything down, keeping it off, or starting it again. */
  isShutDown(): boolean
  rules(): RulesReply
  judgement(): DiagnosisStatus
  settings(): RuleSettings
  /** Since when the guest has been seen stopped (Unix seconds). */
  stoppedSince(guest: string): number | null
  /** Since when this lock has been seen on the guest (Unix seconds). */
  lockSince(guest: string, lock: string | null): number | null
  diskHistories(): ObservedSince['disks']
  changeSettings(change: {
    profile?: RuleSettings['profile'] | undefined
    switches?: Record<string, boolean | null> | undefined
    thresholds?: Record<string, number | null> | undefined
    ignores?: string[] | undefined
  }): Promise<void>
  change(id: string, change: Partial<FindingRow>): Promise<void>
  /** Sends the messages about a new cluster's existing problems now. */
  tellNow(): Promise<void>
  save(): Promise<void>
}

export const defaultRuleSettings: RuleSettings = { profile: 'home', switches: {}, thresholds: {}, ignores: [] }

/** The state that is kept across restarts; null for a user's own reading, which stores nothing. */
export type PersistedDiagnosis = {
  store: FindingStore
  rows: FindingRow[]
  observed: string | null
  settings: RuleSettings | null
}

export async function loadFindings(store: FindingStore, cluster: string): Promise<PersistedDiagnosis> {
  return {
    store,
    rows: await store.list(cluster),
    observed: await store.observed(cluster),
    settings: await store.settings(cluster),
  }
}

type Deps = {
  cluster: string
  clock: Clock
  log: Log
  remembered: PersistedDiagnosis | null
  own?: () => InternalRuleInput
}

export function createDiagnosis({ cluster, clock, log, remembered, own }: Deps): Diagnosis {
  const store = remembered?.store ?? null
  let settings = remembered?.settings ?? defaultRuleSettings
  const limitsNow = () => meterLimitsOf(rules.map((rule) => ruleRow(rule, undefined, settings)))
  let meters = limitsNow()
  const startedAt = unixSeconds(clock)
  const storedRows = remembered?.rows ?? []
  let life: FindingsState = restoreFindings(storedRows, startedAt)
  let observed = clampObservedTimes(parseObservations(remembered?.observed ?? null), startedAt)
  let observedGuests: Parameters<typeof updateObservations>[3]
  const runner = createRuleRunner(cluster, log)
  const { outcomes } = runner
  const wasCheckedBefore = parseLastCheckedAt(remembered?.observed ?? null)
  let initialScan = clampInitialScanTime(parseInitialScan(remembered?.observed ?? null), startedAt)
  const recentRepairs = createRecentRepairs(() => unixSeconds(clock))
  const shown = createShownProblems(() => unixSeconds(clock))
  const memory = newInputCache()
  let lastAllMs = 0
  let checkedAt: number | null = null
  let nextTurnAt = Infinity
  let judgement: Omit<DiagnosisStatus, 'saveFailed'> = { complete: false, unchecked: [] }
  const saver = createDiagnosisSaver({ cluster, clock, log, store }, storedRows, {
    current: () => observed,
    serialize: () => serializeObservations(observed, judgement.complete ? checkedAt : wasCheckedBefore, initialScan),
  })
  /** Findings that stay open until their subject can be checked again, which changes no rule's result. */
  let deferred: FindingRow[] = []

  const isShutDown = () => own?.().stoppingNodes.value.some(({ isClusterShutdown }) => isClusterShutdown) ?? false

  function update(poller: ClusterPoller, reused?: ReadonlyMap<string, number>) {
    const now = unixSeconds(clock)
    const ownInput = own?.()
    // A stored cluster state from before a restart does not count as a reading.
    if (poller.readings().resources !== null) {
      const clusterState = poller.clusterState()
      const { guests } = memory.steadyOf(clusterState)
      const { isolations } = observed
      const fencing = { armed: armedNodes(poller.readings().ha ?? []), change: ownInput?.networkChange.value ?? null }
      observed = updateObservations(observed, { ...clusterState, guests, ...fencing }, now, observedGuests)
      observed = observeDisks(observed, poller.gathered().inputs, now)
      observed = observeVms(observed, poller.gathered().inputs, guests, reused)
      // Steward may run on the node that is about to be reset.
      if (isolations && observed.isolations !== isolations) saver.makeDue()
      observedGuests = guests
      initialScan ??= beginInitialScan(now, rules)
    }
    // Guests are checked one by one, for hours: a problem that appears on a guest after its first check counts as new.
    const before = judgement.complete && initialScan && initialScan.open.length > 0 ? new Map(outcomes) : null
    const all = clock.monotonic() - lastAllMs >= rerunAllMs
    if (all) lastAllMs = clock.monotonic()
    const runSettings = toRunSettings(settings, poller, now)
    const inputs = ruleInputsOf(poller, observed, memory, ownInput, reused)
    const hasChanged = runner.run(inputs, runSettings, { all, hasIgnores: settings.ignores.length > 0 })
    checkedAt = now
    const absenceOf = absenceLookup(inputs, runSettings, recentRepairs)
    if (hasChanged || all || now >= nextTurnAt || deferred.some((row) => absenceOf(row) !== 'unchecked'))
      follow(now, before, absenceOf)
    if (store) void saver.saveChanges(life.rows, poller)
  }

  /**
   * Updates the findings from the rule outcomes. `before`: the previous outcomes, given while newly found problems may
   * be pre-existing ones.
   */
  function follow(
    now: number,
    before: ReadonlyMap<string, RuleOutcome> | null,
    absenceOf: (row: FindingRow) => Absence,
  ) {
    const isRecent = now - (wasCheckedBefore ?? 0) < findingsValidSec
    const complete = judgement.complete || isCheckComplete(outcomes.values(), isRecent)
    judgement = { complete, unchecked: summarizeMissingInputs(outcomes.values()) }
    const scan = initialScan
    const results = [...outcomes.values()].map((outcome) => withoutSeenEvents(outcome, life.rows))
    const found = results.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
    life = advanceFindings(life, {
      now,
      outcomes: results,
      under: underOf(found),
      absenceOf,
      isShutDown: isShutDown(),
      isShown: (finding) => shown.includes(finding),
      ruleOf,
      tellFrom: (finding) => scan && deferredNotifyTimeOf(scan, finding, before?.get(finding.rule)),
    })
    deferred = [...life.rows.values()].filter(
      (row) => row.state === 'open' && row.unseenSince !== null && absenceOf(row) === 'unchecked',
    )
    initialScan = scan && advanceInitialScan(scan, outcomes, judgement.complete)
    // Saved at once, so that after a crash later problems do not count as existing ones.
    if (initialScan !== scan) saver.makeDue()
    nextTurnAt = Math.min(nextFindingTransitionAt(life, now, ruleOf), ...[...outcomes.values()].map(againAtOf))
  }

  return {
    findings: () => life.rows,
    isFading: (id) => life.absences.has(id),
    update,
    forgetGuest(vmid) {
      life = { ...life, rows: new Map([...life.rows].filter(([, row]) => vmidOfFinding(row) !== vmid)) }
      lastAllMs = -Infinity
    },
    noteRepairs(repairs) {
      recentRepairs.note(repairs)
      nextTurnAt = 0
    },
    noteShown(seen) {
      shown.note(seen)
      nextTurnAt = 0
    },
    outcomeForPlans: runner.outcomeForPlans,
    ...runner.queries,
    stoppingNodes: () => own?.().stoppingNodes.value.map(({ node }) => node) ?? [],
    isShutDown,
    nextTurnAt: () => nextTurnAt,
    judgement: () => ({ ...judgement, saveFailed: saver.hasFailed(), meters }),
    settings: () => settings,
    stoppedSince: (guest) => observed.stateSince.get(`${guest}:stopped`) ?? null,
    lockSince: (guest, lock) => observed.lockSince.get(`${guest}:${lock}`) ?? null,
    diskHistories: () => observed.disks,
    rules: () => ({ checkedAt, settings, rules: rules.map((rule) => ruleRow(rule, outcomes.get(rule.id), settings)) }),
    async changeSettings(given) {
      settings = changedSettings(settings, given)
      meters = limitsNow()
      runner.reset()
      lastAllMs = 0
      await store?.saveSettings(cluster, settings)
    },
    async change(id, change) {
      const held = life.rows.get(id)
      if (!held) throw new AppError('not-found', 'This problem no longer exists.', { reason: { key: 'problem-gone' } })
      const row = { ...held, ...change }
      life = { ...life, rows: new Map(life.rows).set(id, row) }
      // Its effects become problems of their own.
      if (change.seen) nextTurnAt = 0
      await store?.save(cluster, [row], [])
    },
    async tellNow() {
      initialScan = finishedInitialScan
      const now = unixSeconds(clock)
      const waiting = [...life.rows.values()].filter(({ tellFrom = 0 }) => tellFrom > now)
      const reported = waiting.map((row) => ({ ...row, tellFrom: now }))
      life = { ...life, rows: new Map([...life.rows, ...reported.map((row) => [row.id, row] as const)]) }
      await store?.save(cluster, reported, [])
      await saver.saveObserved()
    },
    save: saver.saveObserved,
  }
}

const absenceLookup =
  (
    inputs: ReturnType<typeof ruleInputsOf>,
    settings: ReturnType<typeof toRunSettings>,
    repairs: ReturnType<typeof createRecentRepairs>,
  ) =>
  (row: FindingRow): Absence => {
    const rule = byId.get(row.rule)
    if (!rule || settings.ignores(rule.id, row.subject)) return 'obsolete'
    const absence = classifyAbsence(rule, row, inputs)
    return absence === 'gone' && repairs.covers(row, rule) ? 'repaired' : absence
  }

const ruleOf = (id: string) => byId.get(id)

function underOf(found: readonly DetectedProblem[]): Map<string, string> {
  return new Map(
    groupByCause(found).flatMap(({ cause, folded }) => folded.map((finding) => [finding.id, cause.id] as const)),
  )
}

function changedSettings(settings: RuleSettings, change: Parameters<Diagnosis['changeSettings']>[0]): RuleSettings {
  const unknown = Object.keys(change.switches ?? {}).find((id) => !byId.has(id))
  if (unknown !== undefined)
    throw new AppError('bad-input', `There is no rule "${unknown}".`, {
      reason: { key: 'unknown-name', params: { name: unknown } },
      fields: { switches: unknown },
    })
  for (const [name, value] of Object.entries(change.thresholds ?? {})) refuseOddThreshold(name, value)
  return {
    profile: change.profile ?? settings.profile,
    switches: withChanges(settings.switches, change.switches),
    thresholds: withChanges(settings.thresholds, change.thresholds),
    ignores: change.ignores ?? settings.ignores,
  }
}

const toRunSettings = (settings: RuleSettings, poller: ClusterPoller, now: number): RuleRunSettings => ({
  profile: settings.profile,
  now,
  switches: new Map(Object.entries(settings.switches)),
  thresholds: new Map(Object.entries(settings.thresholds)),
  ignores: compileIgnores(settings.ignores, poller.clusterState().guests),
})

const restoreFindings = (storedRows: readonly FindingRow[], startedAt: number): FindingsState => ({
  rows: new Map(storedRows.map((row) => [row.id, clampFindingTimes(withRepairs(row, byId.get(row.rule)), startedAt)])),
  absences: new Map(),
})
