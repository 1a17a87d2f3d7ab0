import type { GuestCause, GuestDiagnosis, RunRow, Symptom, SymptomResult } from '@steward/contracts'
import type { RepairAttempt } from '../../../repairs/index.ts'

export const isBroken = ({ state }: SymptomResult): boolean =>
  ['cause', 'likely-cause', 'same-cause', 'unexplained'].includes(state)

/** The chosen symptom, or else the one with the likeliest cause. None if nothing is wrong. */
export function shownSymptom({ symptoms, causes, at }: GuestDiagnosis, chosen: string | undefined) {
  const named = (name: string | undefined) => symptoms.find(({ symptom }) => symptom === name)
  return named(chosen) ?? named(at === null ? causes[0]?.symptom : 'slow') ?? symptoms.find(isBroken)
}

export const causeOf = ({ causes }: GuestDiagnosis, result: SymptomResult | undefined): GuestCause | undefined =>
  result?.state === 'same-cause' ? causes[0] : causes.find(({ symptom }) => symptom === result?.symptom)

/** All that is left of it are settings without a measured effect, such as an old CPU type. */
const hasOnlyHints = ({ causes }: GuestDiagnosis, { symptom, state, checks }: SymptomResult): boolean => {
  const own = causes.filter((cause) => cause.symptom === symptom)
  return (
    state === 'likely-cause' &&
    own.every(({ explainsSymptom, mayBeIntended }) => mayBeIntended && !explainsSymptom) &&
    checks.every(
      ({ id, state: found }) => !['failed', 'affected'].includes(found) || own.some(({ check }) => check === id),
    )
  )
}

type Attempt = Pick<RepairAttempt, 'symptom' | 'check' | 'broken'>
type Run = Pick<RunRow, 'state' | 'endedAt'>

/** A run that has succeeded proves nothing: the check that had failed must have passed since. */
export function fixedSymptoms(diagnosis: GuestDiagnosis, attempt: Attempt, run: Run): Symptom[] {
  const { symptoms, stuck, checkedAt, isComplete, at } = diagnosis
  if (run.state !== 'succeeded' || !isComplete || at !== null || checkedAt < (run.endedAt ?? Infinity)) return []
  const checks = symptoms.find(({ symptom }) => symptom === attempt.symptom)?.checks ?? []
  const hasPassed =
    attempt.check === null
      ? stuck?.verdict === 'not-stuck'
      : checks.some(({ id, state }) => id === attempt.check && state === 'ok')
  if (!hasPassed) return []
  return attempt.broken.filter((name) =>
    symptoms.some(
      (result) =>
        result.symptom === name &&
        (result.state === 'nothing-found' ||
          (name === attempt.symptom && (result.state === 'not-in-use' || hasOnlyHints(diagnosis, result)))),
    ),
  )
}

/** Long enough for a slow boot, and for averages over five minutes. */
const watchSec = 420

/** When to check again after a repair or its undo, at growing intervals; null if there is nothing to wait for. */
export function recheckDelaySec(diagnosis: GuestDiagnosis, attempt: Attempt, run: Run): number | null {
  if (run.endedAt === null || diagnosis.at !== null) return null
  const elapsed = diagnosis.checkedAt - run.endedAt
  if (elapsed <= 0) return 1
  if (run.state !== 'succeeded' || elapsed > watchSec || attempt.broken.length === 0) return null
  const isSettled =
    fixedSymptoms(diagnosis, attempt, run).includes(attempt.symptom) &&
    !diagnosis.symptoms.some(
      (result) => isBroken(result) && !hasOnlyHints(diagnosis, result) && attempt.broken.includes(result.symptom),
    )
  return isSettled ? null : Math.min(90, Math.max(5, elapsed))
}

/** For a public forum. Texts and evidence have names and addresses, so it has only IDs and states. */
export function reportOf({ symptoms, causes, notChecked, stuck, at }: GuestDiagnosis, kind: string): string {
  return [
    `Steward diagnosis (${kind}, ${at === null ? 'present' : 'past'})`,
    ...causes.map(({ id, symptom, certainty }) => `cause: ${id} (${symptom}, ${certainty})`),
    ...symptoms.flatMap(({ symptom, state, checks }) => [
      `${symptom}: ${state}`,
      ...checks.map((check) => `  ${check.id}: ${check.state}`),
      ...(symptom === 'stuck' && stuck ? stuck.stations.map((station) => `  ${station.name}: ${station.state}`) : []),
    ]),
    ...notChecked.map(({ id }) => `not checked: ${id}`),
  ].join('\n')
}
