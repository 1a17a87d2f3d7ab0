import type { DiagnosisStatus } from '@steward/contracts'
import { rules, type RuleOutcome } from '@steward/diagnostics'
import { readingDefinitions, readingNames } from '../readers/reading-definitions.ts'

/** The rules that can raise a warning or worse. Inputs that only notices need can wait. */
const warnings = new Set(rules.filter((rule) => rule.severity !== 'notice').map((rule) => rule.id))

/** Inputs that are read last, which takes hours in a large cluster. Their problems are long-standing and can wait. */
const lastRead = new Set<string>(readingNames.filter((name) => 'last' in readingDefinitions[name]))

/** These inputs change within seconds; the others remain valid after a restart. */
const volatile = new Set(['guests', 'nodes', 'guestUsage', 'nodeUsage', 'storages', 'tasks', 'quorum', 'ha'])

/**
 * Whether every rule that may warn has its data, or knows why it cannot get them. `before`: everything had been checked
 * shortly before this start, and those findings remain valid.
 */
export function isCheckComplete(outcomes: Iterable<RuleOutcome>, before: boolean): boolean {
  let some = false
  for (const outcome of outcomes) {
    some = true
    if (outcome.state !== 'not-checked' || outcome.missing.reason !== 'not-read-yet' || !warnings.has(outcome.rule))
      continue
    if (before ? volatile.has(outcome.part) : !lastRead.has(outcome.part)) return false
  }
  return some
}

/** Data that this version of PVE does not have is not missing. */
const counted = new Set(['no-right', 'read-failed'])

/** The missing readings, each once, with the number of rules that need it. */
export function summarizeMissingInputs(outcomes: Iterable<RuleOutcome>): DiagnosisStatus['unchecked'] {
  const found = new Map<string, DiagnosisStatus['unchecked'][number]>()
  for (const outcome of outcomes) {
    if (!warnings.has(outcome.rule) || outcome.state !== 'not-checked' || !counted.has(outcome.missing.reason)) continue
    const { part: inputName } = outcome
    // The permission for journals is optional.
    if (inputName === 'nodeJournals' && outcome.missing.reason === 'no-right') continue
    const held = found.get(inputName)
    if (held) held.rules += 1
    else found.set(inputName, { part: inputName, ...outcome.missing, rules: 1 })
  }
  return [...found.values()].toSorted((a, b) => (a.part < b.part ? -1 : 1))
}
