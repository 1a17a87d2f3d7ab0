import { problemRankOf, type FindingRow, ruleTraitsOf } from '@steward/contracts'
import { withCause, languages } from '@steward/messages'
import { localeOf, type T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import {
  translateRuleString,
  findingDisplayState,
  type FindingDisplayState,
  compareFindingsByRank,
} from './finding-strings.ts'

/** One row of a list of problems: a finding, or the same finding on several guests or nodes. */
export type Problem = {
  id: string
  rule: string
  severity: FindingRow['severity']
  state: FindingDisplayState
  /** At least one; worst first. */
  rows: readonly FindingRow[]
}

/**
 * How many objects with the same finding it takes to group them into one row. A grouped row has no fix button, so more
 * severe problems stay separate longer.
 */
const groupedFrom = { critical: 4, warning: 4, notice: 2 } as const

/** Findings that are not a consequence of others, grouped by rule, cause, severity and shown state. Worst first. */
export function problemsOf(rows: readonly FindingRow[], now: number): Problem[] {
  const roots = rows.filter(({ under }) => under === null).toSorted(compareFindingsByRank)
  const groups = Map.groupBy(
    roots,
    (row) => `${row.rule} ${row.params['because']} ${row.severity} ${findingDisplayState(row, now)}`,
  )
  // The id stays the same when it is confirmed, so that a problem stays open on the page.
  const toProblem = (first: FindingRow, members: readonly FindingRow[]): Problem => ({
    id: first.id,
    rule: first.rule,
    severity: first.severity,
    state: findingDisplayState(first, now),
    rows: members,
  })
  return [...groups.values()].flatMap((members) => {
    const [first] = members
    const isGroup =
      first && !ruleTraitsOf(first.rule).isNeverGrouped && subjectNamesOf(members).length >= groupedFrom[first.severity]
    return isGroup ? [toProblem(first, members)] : members.map((row) => toProblem(row, [row]))
  })
}

const rankOf = (problem: Problem): number => problemRankOf(problem.rows[0] ?? problem)

/** By impact and severity, then urgent ones, then those that cause most others. What is over comes last. */
export function worstCauseFirst(problems: readonly Problem[], all: readonly FindingRow[]): Problem[] {
  const effects = Map.groupBy(all, ({ under, resolvedAt }) => (resolvedAt === null ? under : null))
  const urgency = ({ rule }: Problem) => ruleTraitsOf(rule).urgency ?? Number.MAX_SAFE_INTEGER
  const caused = ({ id }: Problem) => effects.get(id)?.length ?? 0
  const past = ({ rows }: Problem) => Number(rows[0]?.eventAt !== undefined)
  return problems.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || urgency(a) - urgency(b) || caused(b) - caused(a) || past(a) - past(b),
  )
}

/** The open problems. All pages count with this function, so that they show the same number. */
export function openProblems(rows: readonly FindingRow[], now: number) {
  const problems = worstCauseFirst(problemsOf(rows, now), rows)
  const open = problems.filter(({ state }) => state === 'open')
  return {
    /** Problems that are not confirmed yet and may be over in a moment. */
    pending: problems.filter(({ state, severity }) => state === 'pending' && severity !== 'notice'),
    grave: open.filter(({ severity }) => severity !== 'notice'),
    notices: open.filter(({ severity }) => severity === 'notice'),
  }
}

const namedUpTo = 3

/** "web, db, mail and 4 more". `count`: how many there are, if `names` is only the beginning. */
export function formatNameList(t: T, names: readonly string[], count: number = names.length): string {
  // "and 1 more" is as long as the name that it stands for.
  const shown = names.slice(0, count === namedUpTo + 1 ? count : namedUpTo).map((name) => sanitizeInlineName(name, 40))
  const params = { names: shown.join(languages[localeOf(t)].listSeparator), count: count - shown.length }
  return params.count > 0 ? t('findings:namesMore', params) : params.names
}

/** A problem's title: the finding's own sentence, or for a group the rule's name and the affected objects. */
export function problemTitleOf(t: T, { rule, rows }: Pick<Problem, 'rule' | 'rows'>): string {
  const [first] = rows
  if (!first || rows.length > 1)
    return t('findings:together', {
      title: withCause(translateRuleString(t, rule, 'title'), first?.params ?? {}, localeOf(t)),
      names: formatNameList(t, subjectNamesOf(rows)),
    })
  const { names, count } = first.params
  const isList = typeof names === 'string' && typeof count === 'number'
  // Every node has a storage named "local".
  const lacksNode = first.subject.kind === 'storage' && !('nodes' in first.params)
  return translateRuleString(t, rule, 'says', {
    ...first.params,
    ...(isList && { names: formatNameList(t, names.split(', '), count) }),
    ...(lacksNode && { storage: subjectNameOf(first) }),
  })
}

/** The sentence below a problem's title: what has happened if the cause is known, or else the consequence. */
export function problemLeadOf(t: T, { rule, rows }: Pick<Problem, 'rule' | 'rows'>): string {
  const row = rows.length === 1 ? rows[0] : undefined
  const cause = row?.explanation?.cause
  if (cause?.isGone) return t('findings:causeGone')
  return cause?.detail?.[localeOf(t)] ?? translateRuleString(t, rule, 'cost', row?.params)
}

type Named = Pick<FindingRow, 'subject' | 'params'>
/**
 * The distinct subject names of some findings. Two dead services on one node give one name, but two guests with the
 * same name give two.
 */
export const subjectNamesOf = (rows: readonly Named[]): string[] => [
  ...new Map(rows.map((row) => [`${row.subject.id.split('/')[0]} ${subjectNameOf(row)}`, subjectNameOf(row)])).values(),
]

/** The shortest distinct name of a finding's subject. It is untrusted and has to be cleaned where it is shown. */
export function subjectNameOf({ subject: { kind, id }, params }: Named): string {
  const [first = '', second = '', third] = id.split('/')
  // A failed backup is a problem of its node, also if it was of a single guest.
  if (third === 'vzdump' && /^\d+$/.test(second)) return `${params['about'] ?? second} (${first})`
  if (kind === 'guest') return String(params['name'] ?? first)
  if (kind === 'task') return `${params['type']} ${params['about']}`
  if (kind === 'job') return String(params['guest'] ?? first)
  if (kind === 'steward')
    return String(params['target'] ?? params['device'] ?? (first === 'runs' ? `R-${second}` : 'Steward'))
  const { storage = first } = params
  return kind !== 'storage' || storage === first ? first : `${storage} (${first})`
}

/** The parameters in which rules give a guest by its VMID. */
const vmidParams = ['guest', 'other', 'about', 'first', 'source']

/** Users know their guests by name. `names`: by VMID. */
export function withGuestNames(row: FindingRow, names: ReadonlyMap<string, string | null>): FindingRow {
  const named = vmidParams.flatMap((key) => {
    const name = names.get(String(row.params[key]))
    return name ? [[key, name] as const] : []
  })
  return named.length === 0 ? row : { ...row, params: { ...row.params, ...Object.fromEntries(named) } }
}
