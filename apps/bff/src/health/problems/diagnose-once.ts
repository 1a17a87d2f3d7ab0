import { problemRankOf } from '@steward/contracts'
import {
  groupByCause,
  rules,
  runRules,
  type AnyRule,
  type DetectedProblem,
  type ObservedSince,
  type RuleOutcome,
  type Profile,
} from '@steward/diagnostics'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import { observeDisks } from './disk-observations.ts'
import { emptyObservations, updateObservations } from './observations.ts'
import { newInputCache, ruleInputsOf } from './rule-inputs.ts'

export type RootCause = { cause: DetectedProblem; folded: DetectedProblem[] }
export type OneOffDiagnosis = { roots: RootCause[]; outcomes: RuleOutcome[] }

const needsMemory = (rule: AnyRule | undefined) =>
  rule !== undefined && (rule.needs.includes('observed') || rule.needsSeveralReadings === true)

const byId = new Map(rules.map((rule) => [rule.id, rule]))
const worstFirst = (a: DetectedProblem, b: DetectedProblem) =>
  problemRankOf(a) - problemRankOf(b) || (a.id < b.id ? -1 : 1)

/**
 * Runs the rules on one reading, and reports every problem at once instead of tracking it over time.
 *
 * @param now Unix seconds. @param before The results of earlier readings, if there are any.
 */
export function diagnoseOnce(
  source: ReadingsSource,
  profile: Profile,
  now: number,
  before: ObservedSince = emptyObservations,
): OneOffDiagnosis {
  const observed = observeDisks(updateObservations(before, source.clusterState(), now), source.gathered().inputs, now)
  const inputs = ruleInputsOf(source, observed, newInputCache())
  const none = new Map<string, never>()
  const outcomes = runRules(rules, inputs, {
    profile,
    now,
    switches: none,
    thresholds: none,
    ignores: () => false,
  }).map(withoutMemory)
  const found = outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
  const roots = groupByCause(found).toSorted((a, b) => worstFirst(a.cause, b.cause))
  for (const root of roots) root.folded.sort(worstFirst)
  return { roots, outcomes }
}

/** Only a running server knows how long a state has lasted, so finding nothing in a single reading does not mean "fine". */
function withoutMemory(outcome: RuleOutcome): RuleOutcome {
  if (outcome.state !== 'ok' || !needsMemory(byId.get(outcome.rule))) return outcome
  const missing = {
    reason: 'not-read-yet',
    message: 'needs several readings: only a running Steward knows how long a state has lasted',
  } as const
  return { rule: outcome.rule, state: 'not-checked', part: 'observed', missing }
}
