import type { PlannedGuest } from '@steward/contracts'
import {
  forecastProblems,
  knowledgeOf,
  rules,
  runRule,
  type FailurePlace,
  type AnyRule,
  type RuleOutcome,
  type InputName,
  type RuleInputs,
  type RuleRunSettings,
} from '@steward/diagnostics'
import type { Log } from '../../runtime/log.ts'

/** Keeps the newest outcome of each rule. */
export function createRuleRunner(cluster: string, log: Log) {
  const outcomes = new Map<string, RuleOutcome>()
  const judgedOn = new Map<string, readonly unknown[]>()
  const loggedCrashes = new Set<string>()
  /** Runs a rule on the newest inputs, including ignored subjects; null if nothing is ignored. */
  let withoutIgnores: ((rule: AnyRule) => RuleOutcome) | null = null
  let newest: [RuleInputs, RuleRunSettings] | null = null

  /** Runs the rules whose input has changed, and returns whether a result has. */
  function run(
    inputs: RuleInputs,
    runSettings: RuleRunSettings,
    { all, hasIgnores }: { all: boolean; hasIgnores: boolean },
  ): boolean {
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
    withoutIgnores = hasIgnores ? runOnce(inputs, { ...runSettings, ignores: () => false }) : null
    newest = [inputs, runSettings]
    return hasChanged
  }

  return {
    outcomes,
    run,
    reset() {
      outcomes.clear()
      judgedOn.clear()
    },
    outcomeForPlans: (rule: AnyRule) => withoutIgnores?.(rule) ?? outcomes.get(rule.id),
    queries: {
      inputs: () => newest?.[0] ?? null,
      forecast: (guest: PlannedGuest) => (newest ? forecastProblems(rules, ...newest, guest) : []),
      knowledge: (place: FailurePlace) => (newest ? knowledgeOf(newest[0], place) : place),
    },
  }
}

/** Caches rule outcomes, because a plan for many guests runs the same rules repeatedly. */
function runOnce(inputs: RuleInputs, settings: RuleRunSettings): (rule: AnyRule) => RuleOutcome {
  const known = new Map<AnyRule, RuleOutcome>()
  return (rule) => {
    return known.getOrInsertComputed(rule, () => runRule(rule, inputs, settings))
  }
}

/** Whether a rule found nothing both times and was able to check the same objects. */
function isStillFine(last: RuleOutcome, next: RuleOutcome): boolean {
  if (last.state === 'off') return next.state === 'off'
  if (last.state !== 'ok' || next.state !== 'ok' || againAtOf(last) !== againAtOf(next)) return false
  return last.unseen.length === next.unseen.length && last.unseen.every((part, index) => part === next.unseen[index])
}

export const againAtOf = (outcome: RuleOutcome | undefined) =>
  outcome?.state === 'ok' || outcome?.state === 'found' ? (outcome.againAt ?? Infinity) : Infinity
