import { rules, type DetectedProblem, type RuleOutcome } from '@steward/diagnostics'
import type { Locale } from '@steward/messages'
import type { OneOffDiagnosis, RootCause } from '@steward/bff/diagnose-once'
import { toPrintableText, toPrintableValue } from '@steward/bff/printable-text'
import { createRuleTranslator, type RuleTranslator } from '@steward/bff/translator'
import { reportStrings } from './messages/index.ts'

/** Prints the findings, the most severe first, with their consequences, and everything that could not be checked. */
export async function formatTextReport(
  judgement: OneOffDiagnosis,
  options: { locale: Locale; evidence: boolean },
): Promise<string> {
  const say = await createRuleTranslator(options.locale)
  const own = reportStrings[options.locale]
  const lines = judgement.roots.flatMap((root) => [...rootLines(root, { say, own, evidence: options.evidence }), ''])
  return [...lines, ...notChecked(judgement.outcomes, say, own), summary(judgement, own)].join('\n')
}

type ReportStrings = Readonly<Record<keyof typeof reportStrings.en, string>>
type Saying = { say: RuleTranslator; own: ReportStrings; evidence: boolean }

function rootLines({ cause, folded }: RootCause, saying: Saying): string[] {
  const { say, own } = saying
  const fix = rules.find((rule) => rule.id === cause.rule)?.fix
  return [
    ...findingLines(cause, saying),
    ...(fix === undefined ? [] : [`  ${own.fix}: ${say(`guides:${fix}.title`, cause.params)}`]),
    ...(folded.length === 0 ? [] : [`  ${own.follows}:`]),
    ...folded.flatMap((finding) => findingLines(finding, saying).map((line) => `    ${line}`)),
  ]
}

function findingLines(
  { rule, severity, subject, params, evidence }: DetectedProblem,
  { say, own, evidence: wanted }: Saying,
) {
  return [
    `${own[severity]}  ${say(`rules:${rule}.title`, params)}  [${subject.kind} ${toPrintableText(subject.id)}]  ${rule}`,
    `  ${say(`rules:${rule}.says`, params)}`,
    `  ${say(`rules:${rule}.detail`, params)}`,
    ...(wanted
      ? evidence.map(
          ({ what, value, call, readAt }) =>
            `  - ${toPrintableText(what)}: ${toPrintableText(value)}  (${toPrintableText(call)}${readAt === null ? '' : `, ${time(readAt)}`})`,
        )
      : []),
  ]
}

const time = (at: number) => new Date(at * 1000).toISOString().replace('.000', '')

/** Lists skipped rules grouped by reason, so that a missing permission is one paragraph instead of forty lines. */
function notChecked(outcomes: readonly RuleOutcome[], say: RuleTranslator, own: ReportStrings): string[] {
  const whole = Map.groupBy(
    outcomes.flatMap((outcome) =>
      outcome.state === 'not-checked'
        ? [{ rule: outcome.rule, why: `${outcome.part}: ${own[outcome.missing.reason]}, ${outcome.missing.message}` }]
        : outcome.state === 'crashed'
          ? [{ rule: outcome.rule, why: `${own.crashed}: ${outcome.message}` }]
          : [],
    ),
    ({ why }) => toPrintableText(why, 200),
  )
  const partly = Map.groupBy(
    outcomes.flatMap((outcome) =>
      outcome.state === 'ok' || outcome.state === 'found'
        ? outcome.unseen.map(({ part, key, missing }) => ({ part, key, why: `${part}: ${missing.message}` }))
        : [],
    ),
    ({ why }) => toPrintableText(why, 200),
  )
  if (whole.size + partly.size === 0) return []
  return [
    own.notChecked,
    ...[...whole].flatMap(([why, items]) => [
      `  ${why}`,
      `    ${items.map(({ rule }) => say(`rules:${rule}.title`)).join(' · ')}`,
    ]),
    ...[...partly].map(
      ([why, items]) => `  ${why} (${short([...new Set(items.map(({ key }) => toPrintableText(key)))])})`,
    ),
    '',
  ]
}

const short = (keys: readonly string[]) => `${keys.slice(0, 8).join(', ')}${keys.length > 8 ? ', …' : ''}`

function summary({ roots, outcomes }: OneOffDiagnosis, own: ReportStrings): string {
  const count = (severity: DetectedProblem['severity']) =>
    roots.filter(({ cause }) => cause.severity === severity).length
  const looked = outcomes.filter(({ state }) => state === 'ok' || state === 'found').length
  return `${own.critical}: ${count('critical')}  ${own.warning}: ${count('warning')}  ${own.notice}: ${count('notice')}  (${own.looked}: ${looked}/${outcomes.length})`
}

/** Prints the result as JSON. Its strings are sanitized too, because JSON does not escape C1 control characters. */
export async function formatJsonReport(judgement: OneOffDiagnosis, { locale }: { locale: Locale }): Promise<string> {
  const say = await createRuleTranslator(locale)
  const toEntry = (finding: DetectedProblem) => ({
    ...finding,
    title: say(`rules:${finding.rule}.title`, finding.params),
    says: say(`rules:${finding.rule}.says`, finding.params),
    detail: say(`rules:${finding.rule}.detail`, finding.params),
  })
  const findings = judgement.roots.map(({ cause, folded }) => ({ ...toEntry(cause), folded: folded.map(toEntry) }))
  const rest = judgement.outcomes.filter(({ state }) => state === 'not-checked' || state === 'crashed')
  const unseen = judgement.outcomes.flatMap((outcome) =>
    outcome.state === 'ok' || outcome.state === 'found'
      ? outcome.unseen.map((item) => ({ rule: outcome.rule, ...item }))
      : [],
  )
  return JSON.stringify(toPrintableValue({ findings, notChecked: rest, unseen }), null, 2)
}
