import type { Knowledge } from '@steward/causes'
import type { FindingRow, DiagnosisStatus, PlannedGuest, RuleSettings, RulesReply } from '@steward/contracts'
import {
  classifyAbsence,
  forecastProblems,
  groupByCause,
  knowledgeOf,
  type FailurePlace,
  rules,
  runRule,
  type Absence,
  type AnyRule,
  type DetectedProblem,
  type RuleOutcome,
  type InputName,
  type RuleInputs,
  type RuleRunSettings,
  type InternalRuleInput,
} from '@steward/diagnostics'
import { armedNodes } from '@steward/verdicts'
import type { FindingStore } from '../../data/store/tables/findings.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { ClusterPoller } from '../readers/cluster-poller.ts'
import { isCheckComplete, summarizeMissingInputs } from './check-status.ts'
import { clampFindingTimes, clampInitialScanTime, clampObservedTimes } from './clamp-times.ts'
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
import { withCurrentThresholdNames } from './renamed-thresholds.ts'
import { newInputCache, ruleInputsOf } from './rule-inputs.ts'
import { refuseOddThreshold, ruleRow, withChanges } from './rule-settings.ts'

/** Some rules depend on the time, so all of them run again this often even when nothing has changed. */
const rerunAllMs = 5 * 60_000
const saveMs = 3 * 60_000
/** How often findings are saved if only their timestamps have changed. */
const saveAgainMs = 10 * 60_000
/** Earlier findings remain valid for this long after a restart. */
const findingsValidSec = 24 * 3600

const byId = new Map(rules.map((rule) => [rule.id, rule]))

/** Runs the rules on one poller's readings and tracks the findings over time. */
export type Diagnosis = {
  findings(): ReadonlyMap<string, FindingRow>
  /** Evaluates the poller's current readings. `reused` has the times at which VMIDs passed to other guests. */
  update(poller: ClusterPoller, reused?: ReadonlyMap<string, number>): void
  /** Drops the findings, and their notes, of a guest whose VMID was reused. */
  forgetGuest(vmid: string): void
  /** When time alone may change the findings, so that a new cluster state is needed (Unix seconds). */
  nextTurnAt(): number
  /** A rule's newest result, including the subjects that the settings ignore. */
  outcomeForPlans(rule: AnyRule): RuleOutcome | undefined
  /** The problems that a planned change of a guest would add. */
  forecast(guest: PlannedGuest): DetectedProblem[]
  /** What the newest readings say about the place of a failure. */
  knowledge(place: FailurePlace): Knowledge
  /** The nodes that runs have told to reboot or shut down. PVE only shows that some seconds later. */
  stoppingNodes(): string[]
  rules(): RulesReply
  judgement(): DiagnosisStatus
  settings(): RuleSettings
  /** Since when the guest has been seen stopped (Unix seconds). */
  stoppedSince(guest: string): number | null
  /** Since when this lock has been seen on the guest (Unix seconds). */
  lockSince(guest: string, lock: string | null): number | null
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
  settings = { ...settings, thresholds: withCurrentThresholdNames(settings.thresholds) }
  const limitsNow = () => meterLimitsOf(rules.map((rule) => ruleRow(rule, undefined, settings)))
  let meters = limitsNow()
  const startedAt = unixSeconds(clock)
  const storedRows = remembered?.rows ?? []
  let life: FindingsState = {
    rows: new Map(
      storedRows.map((row) => [row.id, clampFindingTimes(withRepairs(row, byId.get(row.rule)), startedAt)]),
    ),
    absences: new Map(),
  }
  let observed = clampObservedTimes(parseObservations(remembered?.observed ?? null), startedAt)
  let savedObserved: typeof observed | null = null
  let observedGuests: Parameters<typeof updateObservations>[3]
  let outcomes = new Map<string, RuleOutcome>()
  const wasCheckedBefore = parseLastCheckedAt(remembered?.observed ?? null)
  let initialScan = clampInitialScanTime(parseInitialScan(remembered?.observed ?? null), startedAt)
  const memory = newInputCache()
  const judgedOn = new Map<string, readonly unknown[]>()
  let lastAllMs = 0
  let lastSaveMs = 0
  let checkedAt: number | null = null
  let nextTurnAt = Infinity
  let judgement: Omit<DiagnosisStatus, 'saveFailed'> = { complete: false, unchecked: [] }
  let saved: FindingsState['rows'] = new Map(storedRows.map((row) => [row.id, row]))
  let saving = false
  let saveFailed = false
  /** Findings that stay open until their subject can be checked again, which changes no rule's result. */
  let deferred: FindingRow[] = []
  const loggedCrashes = new Set<string>()
  /** Runs a rule on the newest inputs, including ignored subjects; null if nothing is ignored. */
  let withoutIgnores: ((rule: AnyRule) => RuleOutcome) | null = null
  let newest: [RuleInputs, RuleRunSettings] | null = null

  /** Runs the rules whose input has changed, and returns whether a result has. */
  function run(inputs: RuleInputs, runSettings: RuleRunSettings, all: boolean): boolean {
    let hasChanged = false
    for (const rule of rules) {
      const needs = [...rule.needs, ...(rule.wants ?? [])].map((name: InputName) => inputs[name])
      const before = judgedOn.get(rule.id)
      const isSame = before !== undefined && needs.every((input, index) => input === before[index])
      if (!all && isSame && againAtOf(outcomes.get(rule.id)) > runSettings.now) continue
      judgedOn.set(rule.id, needs)
      const outcome = runRule(rule, inputs, runSettings)
      if (outcome.state === 'crashed' && !loggedCrashes.has(rule.id)) {
        loggedCrashes.add(rule.id)
        log.error({ cluster, rule: rule.id, reason: outcome.message }, 'a rule failed')
      }
      const last = outcomes.get(rule.id)
      if (last && isStillFine(last, outcome)) continue
      outcomes.set(rule.id, outcome)
      hasChanged = true
    }
    return hasChanged
  }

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
      // Steward may run on the node that is about to be reset.
      if (isolations && observed.isolations !== isolations) lastSaveMs = -Infinity
      observedGuests = guests
      initialScan ??= beginInitialScan(now, rules)
    }
    // Guests are checked one by one, for hours: a problem that appears on a guest after its first check counts as new.
    const before = judgement.complete && initialScan && initialScan.open.length > 0 ? new Map(outcomes) : null
    const all = clock.monotonic() - lastAllMs >= rerunAllMs
    if (all) lastAllMs = clock.monotonic()
    const runSettings: RuleRunSettings = {
      profile: settings.profile,
      now,
      switches: new Map(Object.entries(settings.switches)),
      thresholds: new Map(Object.entries(settings.thresholds)),
      ignores: compileIgnores(settings.ignores, poller.clusterState().guests),
    }
    const inputs = ruleInputsOf(poller, observed, memory, ownInput, reused)
    const hasChanged = run(inputs, runSettings, all)
    withoutIgnores = settings.ignores.length === 0 ? null : runOnce(inputs, { ...runSettings, ignores: () => false })
    newest = [inputs, runSettings]
    checkedAt = now
    const absenceOf = (row: FindingRow): Absence => {
      const rule = byId.get(row.rule)
      return !rule || runSettings.ignores(rule.id, row.subject) ? 'obsolete' : classifyAbsence(rule, row, inputs)
    }
    if (hasChanged || all || now >= nextTurnAt || deferred.some((row) => absenceOf(row) !== 'unchecked'))
      follow(now, before, absenceOf)
    if (store && !saving) void keep(poller)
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
    judgement = {
      complete:
        judgement.complete || isCheckComplete(outcomes.values(), now - (wasCheckedBefore ?? 0) < findingsValidSec),
      unchecked: summarizeMissingInputs(outcomes.values()),
    }
    const scan = initialScan
    const results = [...outcomes.values()].map((outcome) => withoutSeenEvents(outcome, life.rows))
    const found = results.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
    life = advanceFindings(life, {
      now,
      outcomes: results,
      under: underOf(found),
      absenceOf,
      ruleOf: (id) => byId.get(id),
      tellFrom: (finding) => scan && deferredNotifyTimeOf(scan, finding, before?.get(finding.rule)),
    })
    deferred = [...life.rows.values()].filter(
      (row) => row.state === 'open' && row.unseenSince !== null && absenceOf(row) === 'unchecked',
    )
    initialScan = scan && advanceInitialScan(scan, outcomes, judgement.complete)
    // Saved at once, so that after a crash later problems do not count as existing ones.
    if (initialScan !== scan) lastSaveMs = 0
    nextTurnAt = Math.min(
      nextFindingTransitionAt(life, now, (id) => byId.get(id)),
      ...[...outcomes.values()].map(againAtOf),
    )
  }

  async function saveObserved() {
    const text = serializeObservations(observed, judgement.complete ? checkedAt : wasCheckedBefore, initialScan)
    savedObserved = observed
    await store?.saveObserved(cluster, text)
  }

  /** Writes only changes since the last successful save; the memory of locks and disk usage is written every three minutes. */
  async function keep(poller: ClusterPoller) {
    saving = true
    const { rows } = life
    try {
      const changed = [...rows.values()].filter((row) => saved.get(row.id) !== row)
      const gone = [...saved.keys()].filter((id) => !rows.has(id))
      if (changed.length + gone.length > 0) await store?.save(cluster, changed, gone)
      saved = rows
      const sinceMs = clock.monotonic() - lastSaveMs
      if (sinceMs > (observed === savedObserved ? saveAgainMs : saveMs) && poller.readAt() !== null) {
        lastSaveMs = clock.monotonic()
        await saveObserved()
      }
      saveFailed = false
    } catch (error) {
      // Saving is tried again with the next reading, and logged only once.
      if (!saveFailed) log.error({ err: error, cluster }, 'findings could not be saved')
      saveFailed = true
    } finally {
      saving = false
    }
  }

  return {
    findings: () => life.rows,
    update,
    forgetGuest(vmid) {
      life = { ...life, rows: new Map([...life.rows].filter(([, row]) => vmidOfFinding(row) !== vmid)) }
      lastAllMs = -Infinity
    },
    outcomeForPlans: (rule) => withoutIgnores?.(rule) ?? outcomes.get(rule.id),
    forecast: (guest) => (newest ? forecastProblems(rules, ...newest, guest) : []),
    knowledge: (place) => (newest ? knowledgeOf(newest[0], place) : place),
    stoppingNodes: () => own?.().stoppingNodes.value.map(({ node }) => node) ?? [],
    nextTurnAt: () => nextTurnAt,
    judgement: () => ({ ...judgement, saveFailed, meters }),
    settings: () => settings,
    stoppedSince: (guest) => observed.stateSince.get(`${guest}:stopped`) ?? null,
    lockSince: (guest, lock) => observed.lockSince.get(`${guest}:${lock}`) ?? null,
    rules: () => ({ checkedAt, settings, rules: rules.map((rule) => ruleRow(rule, outcomes.get(rule.id), settings)) }),
    async changeSettings(given) {
      const change = { ...given, thresholds: withCurrentThresholdNames(given.thresholds ?? {}) }
      const unknown = Object.keys(change.switches ?? {}).find((id) => !byId.has(id))
      if (unknown !== undefined)
        throw new AppError('bad-input', `There is no rule "${unknown}".`, {
          reason: { key: 'unknown-name', params: { name: unknown } },
          fields: { switches: unknown },
        })
      for (const [name, value] of Object.entries(change.thresholds ?? {})) refuseOddThreshold(name, value)
      settings = {
        profile: change.profile ?? settings.profile,
        switches: withChanges(settings.switches, change.switches),
        thresholds: withChanges(settings.thresholds, change.thresholds),
        ignores: change.ignores ?? settings.ignores,
      }
      meters = limitsNow()
      outcomes = new Map()
      judgedOn.clear()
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
      await saveObserved()
    },
    async save() {
      await saveObserved()
    },
  }
}

/** Caches rule outcomes, because a plan for many guests runs the same rules repeatedly. */
function runOnce(inputs: RuleInputs, settings: RuleRunSettings): (rule: AnyRule) => RuleOutcome {
  const known = new Map<AnyRule, RuleOutcome>()
  return (rule) => {
    const outcome = known.get(rule) ?? runRule(rule, inputs, settings)
    known.set(rule, outcome)
    return outcome
  }
}

/** Whether a rule found nothing both times and was able to check the same objects. */
function isStillFine(last: RuleOutcome, next: RuleOutcome): boolean {
  if (last.state === 'off') return next.state === 'off'
  if (last.state !== 'ok' || next.state !== 'ok' || againAtOf(last) !== againAtOf(next)) return false
  return last.unseen.length === next.unseen.length && last.unseen.every((part, index) => part === next.unseen[index])
}

const againAtOf = (outcome: RuleOutcome | undefined) =>
  outcome?.state === 'ok' || outcome?.state === 'found' ? (outcome.againAt ?? Infinity) : Infinity

function underOf(found: readonly DetectedProblem[]): Map<string, string> {
  return new Map(
    groupByCause(found).flatMap(({ cause, folded }) => folded.map((finding) => [finding.id, cause.id] as const)),
  )
}
