import type { GuestCause, GuestDiagnosis, TileComplaint } from '@steward/contracts'

/** A setting without a measured effect explains no report: a wrong cause is worse than none. */
export const causeOfComplaint = (
  { causes }: Pick<GuestDiagnosis, 'causes'>,
  complaint: TileComplaint,
): GuestCause | null =>
  causes.find(
    ({ id, symptom, explainsSymptom }) =>
      (complaint === 'broken' || symptom === 'slow' || id === stoppedCauseId) && explainsSymptom,
  ) ?? null

/** A cause is also missing if its check could not run, so the check must have passed. */
export function isCauseGone(
  cause: GuestCause,
  { isComplete, symptoms }: Pick<GuestDiagnosis, 'isComplete' | 'symptoms'>,
): boolean {
  const result = isComplete ? symptoms.find(({ symptom }) => symptom === cause.symptom) : undefined
  if (cause.symptom === 'stuck') return result?.state === 'nothing-found'
  return result?.checks.find(({ id }) => id === cause.check)?.state === 'ok'
}

export const stoppedCauseId = 'guest-stopped'

const otherWork = new Set([
  'backup-running',
  'task-running',
  'pool-scanning',
  'neighbor-disk-load',
  'neighbor-cpu-load',
])

export const isOtherWork = (cause: GuestCause | null): boolean => cause !== null && otherWork.has(cause.id)
