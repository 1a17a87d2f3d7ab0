import type { FindingRow, RuleRow } from '@steward/contracts'
import { openProblems, type Problem } from '../../cluster/index.ts'
import { type HealthLayer, healthLayerOf } from './layers.ts'

export type AreaVerdict = { notices: number } & (
  | { state: 'problem'; worst: Problem; more: number }
  | { state: 'fine' | 'unchecked' | 'checking' | 'outdated' }
)

type Known = {
  findings: readonly FindingRow[]
  /** The rules that could not run; null while the first checks are under way. */
  unchecked: readonly Pick<RuleRow, 'area'>[] | null
  isStale: boolean
  now: number
}

/** Sums up what the rules have found in one area. A consequence counts in its own area, wherever its cause is. */
export function areaVerdictOf(layer: HealthLayer, { findings, unchecked, isStale, now }: Known): AreaVerdict {
  const own = findings.filter((row) => healthLayerOf(row) === layer)
  const ids = new Set(own.map(({ id }) => id))
  const problems = openProblems(
    own.map((row) => (row.under === null || ids.has(row.under) ? row : { ...row, under: null })),
    now,
  )
  const [worst, ...others] = [...problems.grave, ...problems.pending]
  const notices = problems.notices.length
  if (worst) return { state: 'problem', worst, more: others.length, notices }
  if (isStale) return { state: 'outdated', notices }
  if (unchecked === null) return { state: 'checking', notices }
  return { state: unchecked.some((rule) => healthLayerOf(rule) === layer) ? 'unchecked' : 'fine', notices }
}
