import type { OnFailure, RollbackCoverage } from '@steward/contracts'
import type { SharedReadings, UpdateReadings } from './readings.ts'

/** Steward cannot watch its own guest roll back, and a restore from a backup takes too long to do unasked. */
export const mayRollBack = ({ save, self }: SharedReadings): boolean => save.kind === 'snapshot' && !self

type Grounds = {
  /** What a user has chosen for this guest or application. */
  chosen: OnFailure | null
  /** null if nothing is known about the guest's data. */
  coverage: RollbackCoverage | null
}

/** A rollback loses all that the guest has written since the snapshot, so it needs a user's choice, or a proof. */
export function rollsBackUnasked(readings: SharedReadings, { chosen, coverage }: Grounds): boolean {
  if (!mayRollBack(readings)) return false
  if (chosen !== null) return chosen === 'roll-back'
  return coverage !== null && coverage.outside.length === 0 && coverage.others.length === 0
}

/** Packages belong to the whole guest, so nothing shows that only the data of the broken service would go back. */
export const rollsBackPackages = (readings: UpdateReadings): boolean =>
  rollsBackUnasked(readings, { chosen: readings.settings?.rollBack ? 'roll-back' : null, coverage: null })
