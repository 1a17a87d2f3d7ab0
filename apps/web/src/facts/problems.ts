import type { FindingRow } from '@steward/contracts'
import type { T } from '../messages/index.ts'
import { sayRule, shownState, type ShownState, worstFirst } from './finding-words.ts'

/** The same finding on several guests or nodes, which is one problem to know of and to solve. */
export type Problem = {
  id: string
  rule: string
  severity: FindingRow['severity']
  state: ShownState
  /** At least one; worst first. */
  rows: readonly FindingRow[]
}

/** Findings that are not a consequence of others, grouped by their rule and their shown state. Worst first. */
export function problemsOf(rows: readonly FindingRow[], now: number): Problem[] {
  const roots = rows.filter(({ under }) => under === null).toSorted(worstFirst)
  const groups = Map.groupBy(roots, (row) => `${row.rule} ${shownState(row, now)}`)
  return [...groups.values()].flatMap((members) => {
    const [first] = members
    // The same id when it is confirmed, so that a problem stays open on the page.
    const id = first?.id ?? ''
    return first
      ? [{ id, rule: first.rule, severity: first.severity, state: shownState(first, now), rows: members }]
      : []
  })
}

/** The open problems. All pages count with this function, so that they show the same number. */
export function openProblems(rows: readonly FindingRow[], now: number) {
  const problems = problemsOf(rows, now)
  const open = problems.filter(({ state }) => state === 'open')
  return {
    /** Seen only now: they may be over in a moment. */
    pending: problems.filter(({ state, severity }) => state === 'pending' && severity !== 'notice'),
    grave: open.filter(({ severity }) => severity !== 'notice'),
    notices: open.filter(({ severity }) => severity === 'notice'),
  }
}

const namedUpTo = 3

/** The headline: the finding's own sentence, or for several the name of the fact and whom it is about. */
export function sayProblem(t: T, { rule, rows }: Pick<Problem, 'rule' | 'rows'>): string {
  const [first] = rows
  if (first && rows.length === 1) return sayRule(t, rule, 'says', first.params)
  const all = namesOf(rows)
  const names = all.slice(0, namedUpTo)
  const more = all.length - names.length
  const params = { title: sayRule(t, rule, 'title'), names: names.join(t('comma')), count: more }
  return more > 0 ? t('findings:togetherMore', params) : t('findings:together', params)
}

type Named = Pick<FindingRow, 'subject' | 'params'>
/** Two dead services of one node are one name, but two guests with the same name are two. */
export const namesOf = (rows: readonly Named[]): string[] => [
  ...new Map(rows.map((row) => [`${row.subject.id.split('/')[0]} ${nameOf(row)}`, nameOf(row)])).values(),
]

/** The shortest distinct name of a finding's subject. It is untrusted and has to be cleaned where it is shown. */
export function nameOf({ subject, params }: Named): string {
  const [first = '', second = '', third] = subject.id.split('/')
  // A failed backup is a problem of its node, also if it was of a single guest.
  if (third === 'vzdump' && /^\d+$/.test(second)) return `${second} (${first})`
  if (subject.kind === 'guest') return typeof params['name'] === 'string' ? params['name'] : first
  const { storage = first } = params
  return subject.kind !== 'storage' || storage === first ? first : `${storage} (${first})`
}
