import { type FindingRow, type RunRequest, uncheckedRequest } from '@steward/contracts'

/** The changes that a problem offers ready for planning. */
export const plansOf = ({ repairs = [] }: Pick<FindingRow, 'repairs'>): RunRequest[] =>
  repairs.flatMap((repair) => (repair.kind === 'plan' ? [uncheckedRequest(repair)] : []))
