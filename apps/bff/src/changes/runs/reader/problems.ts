import type { FindingRow, PlannedGuest } from '@steward/contracts'
import { repairingRunbooks, rules, type AnyRule, type DetectedProblem, type RuleOutcome } from '@steward/diagnostics'
import { parseDisks } from '@steward/pve-format'
import type { EffectTarget, ProblemNow, ProblemsNow, TouchedObject } from '@steward/runbooks'
import { createRedactor } from '../../../clusters/live/redact.ts'
import { readingNames, readingDefinitions } from '../../../pve/readers/reading-definitions.ts'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import type { RefreshRequest } from '../../../pve/readers/scheduler/round-schedule.ts'
import { concernsObject } from './problem-subjects.ts'
import type { ReaderView } from './reader-context.ts'

type RuleEffects = NonNullable<AnyRule['effects']>
type Concerned = { rule: AnyRule; effects: RuleEffects }
type RequestOptions = { target: EffectTarget; checked: ReadonlySet<string>; mayRead: boolean }

const withEffects = rules.flatMap((rule): Concerned[] => (rule.effects ? [{ rule, effects: rule.effects }] : []))
/** The plan and its start follow each other within this time, and share one reading. */
const freshMs = 20_000

/** The open problems that concern an effect. The inputs of rules that could block it are read again first. */
export async function readProblems(
  view: ReaderView,
  { target, checked, mayRead }: RequestOptions,
): Promise<ProblemsNow> {
  const { diagnosis, poller } = view
  if (!diagnosis.outcomeForPlans) return { open: [], unchecked: [] }
  const concerned = withEffects.filter(
    (effect) => mayBlock(effect, target) || effect.effects.warns?.includes(target.kind),
  )
  const blocking = concerned.filter((problem) => mayBlock(problem, target) && !checked.has(problem.rule.id))
  const readings = mayRead ? blocking.flatMap(({ rule }) => readingsOf(rule, target.node)) : []
  if (readings.length > 0) {
    await poller.readNow?.(readings)
    view.refresh?.()
  }
  const outcomeOf = ({ rule }: Concerned) => diagnosis.outcomeForPlans?.(rule)
  return {
    open: concerned.flatMap((problem) => {
      const outcome = outcomeOf(problem)
      const found =
        outcome?.state === 'found' ? outcome.findings.filter((finding) => concerns(finding, problem, target)) : []
      return found.flatMap(
        (finding) => toProblem(finding, problem.rule, { blocks: isBlocking(finding, problem, target), view }) ?? [],
      )
    }),
    unchecked: blocking.flatMap((problem) => (isChecked(outcomeOf(problem), target) ? [] : [problem.rule.id])),
  }
}

/** The open warnings and critical problems of these objects, except those that a user has marked as intended. */
export function problemsOf(view: ReaderView, touched: readonly TouchedObject[]): ProblemNow[] {
  const objects = [
    ...touched,
    ...touched.flatMap((object) => (object.withStorages ? storagesOfGuest(view, object.id) : [])),
  ]
  const rows = view.diagnosis.findings?.()
  const isOpen = ({ id }: DetectedProblem) => rows?.get(id)?.state === 'open' && !rows.get(id)?.onPurpose
  const openRules = new Set(
    [...(rows?.values() ?? [])].flatMap(({ rule, severity }) => (severity === 'notice' ? [] : [rule])),
  )
  return rules.flatMap((rule) => {
    const outcome = openRules.has(rule.id) ? view.diagnosis.outcomeForPlans?.(rule) : undefined
    return (outcome?.state === 'found' ? outcome.findings : [])
      .filter((finding) => isOpen(finding) && objects.some((object) => concernsObject(finding, rule, object)))
      .flatMap((finding) => toProblem(finding, rule, { blocks: false, view }) ?? [])
  })
}

export const forecastOf = (view: ReaderView, guest: PlannedGuest): Pick<ProblemNow, 'rule' | 'params'>[] =>
  (view.diagnosis.forecast?.(guest) ?? []).map(({ id, rule, severity, subject, params }) => ({
    rule,
    params: { ...withoutHiddenNames({ ...unlisted, id, rule, severity, subject, params }, view).params },
  }))

export function storagesOfGuest({ poller }: ReaderView, vmid: string): TouchedObject[] {
  const node = poller.clusterState().guests.get(vmid)?.node ?? ''
  return parseDisks(poller.gathered().inputs.guestConfigs.read.get(vmid)?.value.values ?? {}).flatMap(
    ({ storage, role }) =>
      storage === null || role === 'unused' ? [] : [{ kind: 'storage', id: storage, node, isDependency: true }],
  )
}

const isBlocking = (
  { severity }: DetectedProblem,
  { effects: { blocks = [], blocksIfCritical = [] } }: Concerned,
  { kind }: EffectTarget,
): boolean => blocks.includes(kind) || (severity === 'critical' && blocksIfCritical.includes(kind))

const mayBlock = ({ effects: { blocks = [], blocksIfCritical = [] } }: Concerned, { kind }: EffectTarget): boolean =>
  blocks.includes(kind) || blocksIfCritical.includes(kind)

const readingsOf = ({ needs }: AnyRule, node: string): RefreshRequest[] =>
  readingNames.flatMap((round) => {
    const { per } = readingDefinitions[round]
    const isNeeded = needs.some((need) => need === round) && (per === 'cluster' || per === 'node')
    return isNeeded ? [{ round, target: per === 'node' ? node : clusterWideKey, withinMs: freshMs }] : []
  })

function isChecked(outcome: RuleOutcome | undefined, { node }: EffectTarget): boolean {
  if (outcome?.state === 'off') return true
  return (outcome?.state === 'ok' || outcome?.state === 'found') && !outcome.unseen.some(({ key }) => key === node)
}

function concerns(
  { subject, explains }: DetectedProblem,
  { effects: { scope } }: Concerned,
  target: EffectTarget,
): boolean {
  if (scope === 'cluster') return true
  if (scope === 'storage') {
    const ids = target.storages.flatMap((storage) => [storage, `${target.node}/${storage}`])
    return [subject, ...explains].some(({ kind, id }) => kind === 'storage' && ids.includes(id))
  }
  const [id] = subject.id.split('/')
  return subject.kind === 'guest' ? id === String(target.vmid) : subject.kind === 'node' && id === target.node
}

/** The fields of a row that the access filter does not look at. */
const unlisted = {
  area: '',
  evidence: [],
  fix: '',
  state: 'open',
  under: null,
  firstSeenAt: 0,
  since: 0,
  confirmedAt: null,
  severityChangedAt: null,
  resolvedAt: null,
  unseenSince: null,
  snooze: null,
  onPurpose: null,
  flaps: 0,
} satisfies Partial<FindingRow>

function toProblem(
  problem: DetectedProblem,
  definition: AnyRule,
  { blocks, view }: { blocks: boolean; view: ReaderView },
): ProblemNow | null {
  const { id, rule, subject, severity, params, unsure } = problem
  const row: FindingRow | undefined = view.diagnosis.findings?.().get(id)
  // A warning that is not confirmed yet may be a short disturbance.
  if (!blocks && (severity === 'notice' || unsure || row?.state === 'pending')) return null
  const visible = view.view.access.row.findings({ ...(row ?? unlisted), id, rule, severity, subject, params })
  return {
    id,
    rule,
    repairedBy: repairingRunbooks(definition, problem, { blocks }),
    subject,
    params: { ...(visible ? withoutHiddenNames(visible, view).params : params) },
    blocks,
    isListed: row?.state === 'open',
    isVisible: visible !== null,
  }
}

/** A problem of a visible guest can name a hidden one, as in "same MAC address as 105". */
function withoutHiddenNames(row: FindingRow, { view: { access }, poller }: ReaderView): FindingRow {
  const all = poller.clusterState()
  const seen = {
    guests: new Map([...all.guests].filter(([, guest]) => access.row.guests(guest) !== null)),
    storages: new Map([...all.storages].filter(([, storage]) => access.row.storages(storage) !== null)),
  }
  return createRedactor(all, seen, all.nodes.keys()).finding(row)
}
