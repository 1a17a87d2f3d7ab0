export { Evidence } from './Evidence.tsx'
export { JournalOffer } from './JournalOffer.tsx'
export { RepairButton, RepairButtons } from './RepairButton.tsx'
export {
  claimAttemptResult,
  isRunOfAttempt,
  latestAttempt,
  rememberAttempt,
  type RepairAttempt,
} from './repair-attempt.ts'
export { repairLinkOf } from './repair-link.ts'
export { Remedy, RuledOut } from './Remedy.tsx'
export { useTaskExplanation, useUsableRepairs } from './use-repairs.ts'
