import type { Absence, RuleMatch } from '../engine/define-rule.ts'

/** A drop by this many percentage points is no wavering around the threshold. */
const clearDrop = 5

/** A problem about something full ends at once when its usage has clearly dropped. */
export const absenceAtUsage = (percent: number | null, reported: RuleMatch['params']): Absence =>
  percent !== null && percent <= Number(reported?.['percent']) - clearDrop ? 'repaired' : 'gone'
