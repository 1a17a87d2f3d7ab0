import type { DiagnosisStatus } from '@steward/contracts'
import { rules, type MissingInput, type RuleOutcome } from '@steward/diagnostics'
import { readingDefinitions, readingNames } from '../../pve/readers/reading-definitions.ts'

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

/** A configuration that PVE refuses hides its guest from these rules for good, however many others are read. */
function gapOf(outcome: RuleOutcome): { part: string; missing: MissingInput } | undefined {
  if (outcome.state === 'not-checked') return outcome
  const unseen = 'unseen' in outcome ? outcome.unseen : []
  return unseen.find(({ part, missing }) => part === 'guestConfigs' && missing.reason === 'no-right')
}

/** The missing readings, each once, with the number of rules that need it. */
export function summarizeMissingInputs(outcomes: Iterable<RuleOutcome>): DiagnosisStatus['unchecked'] {
  const found = new Map<string, DiagnosisStatus['unchecked'][number]>()
  for (const outcome of outcomes) {
    const gap = warnings.has(outcome.rule) ? gapOf(outcome) : undefined
    if (!gap || !counted.has(gap.missing.reason)) continue
    const { part: inputName, missing } = gap
    // The permission for journals is optional.
    if (inputName === 'nodeJournals' && missing.reason === 'no-right') continue
    const held = found.get(inputName)
    if (held) held.rules += 1
    else found.set(inputName, { part: inputName, ...missing, rules: 1 })
  }
  return [...found.values()].toSorted((a, b) => (a.part < b.part ? -1 : 1))
}
