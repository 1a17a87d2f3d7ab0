import type { Explanation, LocalizedText } from '@steward/contracts'
import { toParams } from '@steward/messages'
import {
  subjectKey,
  type AnyRule,
  type Impact,
  type RuleMatch,
  type MessageParams,
  type Profile,
  type Severity,
  type ProblemSubject,
  type Evidence,
} from './define-rule.ts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { phrase } from '../messages/phrases.ts'
import { isMissingInput, type MissingInput, type InputName, type RuleInputs } from './rule-input.ts'
import { templateInputs } from './templates.ts'

export type RuleOutcome =
  | ({ rule: string; state: 'ok' } & Looked)
  | ({ rule: string; state: 'found'; findings: DetectedProblem[] } & Looked)
  | { rule: string; state: 'not-checked'; part: string; missing: MissingInput }
  | { rule: string; state: 'off' }
  | { rule: string; state: 'crashed'; message: string }
type Looked = {
  /** Keys (nodes, guests) that could not be checked, with the reason. */
  unseen: UncheckedObject[]
  /** When the result may change without new input (Unix seconds). */
  againAt?: number
}
export type UncheckedObject = { part: string; key: string; missing: MissingInput }

/** A problem as one run of a rule reports it, without history. It is identified by rule and subject. */
export type DetectedProblem = {
  id: string
  rule: string
  subject: ProblemSubject
  severity: Severity
  impact: Impact
  params: MessageParams
  evidence: readonly Evidence[]
  explains: readonly ProblemSubject[]
  includes?: readonly string[]
  explanation?: Explanation
  /** See `RuleMatch.unsure`. */
  unsure?: boolean
  mayPass?: true
  isConfirmed?: boolean
  began?: number
}

export type RuleRunSettings = {
  profile: Profile
  now: number
  /** Rules that a user has enabled or disabled, by rule id. */
  switches: ReadonlyMap<string, boolean>
  /** Thresholds that a user has set, keyed by `<rule>.<setting>`. */
  thresholds: ReadonlyMap<string, number>
  /** Whether a subject matches one of the user's ignore patterns, such as `tag:lab`, `name:test-*` or `guest/105`. */
  ignores(rule: string, subject: ProblemSubject): boolean
}

/**
 * Runs the rules. A rule with a missing input is "not checked". A rule that throws is reported as a problem in Steward,
 * and does not stop the others.
 */
export function runRules(rules: readonly AnyRule[], parts: RuleInputs, settings: RuleRunSettings): RuleOutcome[] {
  return rules.map((rule) => runRule(rule, parts, settings))
}

export function runRule(rule: AnyRule, parts: RuleInputs, settings: RuleRunSettings): RuleOutcome {
  if (!isRuleEnabled(rule, settings)) return { rule: rule.id, state: 'off' }
  for (const name of rule.needs) {
    const part = parts[name]
    if (isMissingInput(part)) return { rule: rule.id, state: 'not-checked', part: name, missing: part }
  }
  const unseen = unseenOf(rule, parts)
  const { now, profile } = settings
  let againAt = Infinity
  const passed = (since: number, seconds: number) => {
    const at = since + seconds
    if (now < at) againAt = Math.min(againAt, at)
    return now >= at
  }
  try {
    const context = { now, passed, profile, settings: thresholdsOf(rule, settings) }
    const inputs = [rule.templates === 'only' ? null : parts, rule.templates && templateInputs(parts)]
    const found = inputs
      .flatMap((given) => (given ? call(rule, given, context) : []))
      .filter((item) => !settings.ignores(rule.id, item.subject))
    const looked = { unseen, ...(againAt < Infinity && { againAt }) }
    return found.length === 0
      ? { rule: rule.id, state: 'ok', ...looked }
      : { rule: rule.id, state: 'found', findings: found.map((item) => judged(rule, item, parts.guests)), ...looked }
  } catch (error) {
    return { rule: rule.id, state: 'crashed', message: error instanceof Error ? error.message : String(error) }
  }
}

/**
 * `needs` was checked before, and the thresholds come from the rule's own settings, so the arguments have the right
 * types.
 */
function call(rule: AnyRule, parts: unknown, context: unknown): readonly RuleMatch[] {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return (rule.check as (facts: unknown, context: unknown) => readonly RuleMatch[])(parts, context)
}

export const isRuleEnabled = (rule: AnyRule, settings: Pick<RuleRunSettings, 'switches' | 'profile'>) =>
  settings.switches.get(rule.id) ?? !(rule.offIn?.includes(settings.profile) ?? false)

/**
 * Lists the nodes or guests that a rule could not check because they were not read. If none was read, the whole rule
 * counts as not checked.
 */
const unseenOf = (rule: AnyRule, parts: RuleInputs): UncheckedObject[] =>
  rule.needs.flatMap((name) => unseenIn(name, parts[name]))

/** Cached, because many rules need the same input, and thousands of guests may be missing in it. */
const listed = new WeakMap<object, UncheckedObject[]>()
function unseenIn(name: InputName, part: object): UncheckedObject[] {
  if (isMissingInput(part) || !('missing' in part) || !(part.missing instanceof Map)) return nothingUnseen
  const held = listed.get(part)
  if (held) return held
  const missingIn: ReadonlyMap<string, MissingInput> = part.missing
  const made = [...missingIn].map(([key, missing]) => ({ part: name, key, missing }))
  listed.set(part, made)
  return made
}
const nothingUnseen: UncheckedObject[] = []

function thresholdsOf(rule: AnyRule, settings: RuleRunSettings): Record<string, number> {
  return Object.fromEntries(
    Object.entries(rule.settings ?? {}).map(([name, setting]) => {
      const chosen = settings.thresholds.get(`${rule.id}.${name}`)
      return [
        name,
        chosen === undefined ? setting[settings.profile] : Math.min(setting.max, Math.max(setting.min, chosen)),
      ]
    }),
  )
}

/** Adds the guest's name for the headline, because some rules only know its VMID. */
function paramsOf({ subject, params = {} }: RuleMatch, guests: RuleInputs['guests']): MessageParams {
  if (subject.kind !== 'guest' || 'name' in params) return params
  // One rule may find several problems in a guest: `100/qmstart`.
  const [vmid = ''] = subject.id.split('/')
  return { name: isMissingInput(guests) ? vmid : (namesIn(guests).get(vmid) ?? vmid), ...params }
}
const namesIn = memoizeByObject(
  (guests: Exclude<RuleInputs['guests'], MissingInput>) =>
    new Map(guests.value.map(({ id, name }) => [id, name ?? id])),
)

function impactOf(rule: AnyRule, { severity = rule.severity, impact = rule.impact ?? 'risk' }: RuleMatch): Impact {
  if (severity === 'notice') return 'advice'
  return severity === 'critical' && impact === 'advice' ? 'risk' : impact
}

function causeClause({ cause }: Explanation): LocalizedText {
  if (!cause?.isGone) return cause?.title ?? phrase('cause-unknown')
  return phrase('cause-gone', { title: cause.title })
}

/** Every headline is built from the parameters, also in notifications and the history. */
const withCause = (params: MessageParams, explanation: Explanation | undefined): MessageParams =>
  explanation ? { ...toParams('because', causeClause(explanation)), ...params } : params

const judged = (rule: AnyRule, found: RuleMatch, guests: RuleInputs['guests']): DetectedProblem => ({
  id: `${rule.id}:${subjectKey(found.subject)}`,
  rule: rule.id,
  subject: found.subject,
  severity: found.severity ?? rule.severity,
  impact: impactOf(rule, found),
  params: withCause(paramsOf(found, guests), found.explanation),
  ...(found.explanation && { explanation: found.explanation }),
  evidence: found.evidence,
  explains: found.explains ?? [],
  ...(found.includes && { includes: found.includes }),
  ...(found.unsure ? { unsure: true } : {}),
  ...(found.mayPass && { mayPass: true }),
  ...(found.isConfirmed && { isConfirmed: true }),
  ...(found.began === undefined ? {} : { began: found.began }),
})

const weight: Record<Severity, number> = { critical: 3, warning: 2, notice: 1 }

/**
 * Groups problems below the more serious one that causes them, so that each cause is shown once and nothing is lost.
 */
export function groupByCause(
  findings: readonly DetectedProblem[],
): { cause: DetectedProblem; folded: DetectedProblem[] }[] {
  const causes = findings
    .filter((finding) => finding.explains.length > 0)
    .toSorted((a, b) => weight[b.severity] - weight[a.severity])
  const under = new Map<DetectedProblem, DetectedProblem>()
  for (const cause of causes) {
    const explained = new Set(cause.explains.map(subjectKey))
    for (const finding of findings) {
      if (finding === cause || under.has(finding) || under.get(cause) === finding) continue
      if (explained.has(subjectKey(finding.subject)) && weight[finding.severity] <= weight[cause.severity])
        under.set(finding, cause)
    }
  }
  const including = new Map(findings.flatMap((cause) => cause.includes?.map((id) => [id, cause] as const) ?? []))
  for (const finding of including.size === 0 ? [] : findings) {
    const cause = including.get(finding.id)
    if (cause && !under.has(finding)) under.set(finding, cause)
  }
  const byRoot = Map.groupBy(findings, (finding) => rootOf(finding, under))
  return findings
    .filter((finding) => !under.has(finding))
    .map((cause) => ({ cause, folded: (byRoot.get(cause) ?? []).filter((finding) => finding !== cause) }))
}

function rootOf(finding: DetectedProblem, under: ReadonlyMap<DetectedProblem, DetectedProblem>): DetectedProblem {
  let at = finding
  for (let next = under.get(at); next && next !== finding; next = under.get(at)) at = next
  return at
}
