import type { FindingSubject, Repair } from '@steward/contracts'
import { repairsOf, repairsOfStuckGuide, rules, uniqueRepairs } from '@steward/diagnostics'

type RequestOptions = {
  guide: string
  subject: FindingSubject
  rule?: string | undefined
  params?: Record<string, string | number>
}

/** The plans that carry out a guide, for clients that ask by its name and do not read a problem's `repairs`. */
export function offersFor({ guide, subject, rule, params = {} }: RequestOptions): Extract<Repair, { kind: 'plan' }>[] {
  const named = rules.filter(({ id }) => id === rule)
  // Without its name, the repairs that belong to a single rule do not apply.
  const sources =
    named.length > 0 ? named : rules.flatMap(({ fix, repairs }) => (fix === guide ? [{ id: '', repairs }] : []))
  return uniqueRepairs([
    ...(subject.kind === 'guest' ? repairsOfStuckGuide(guide, Number.parseInt(subject.id, 10)) : []),
    ...sources.flatMap((source) => repairsOf(source, { subject, params })),
  ]).filter((repair) => repair.kind === 'plan')
}
