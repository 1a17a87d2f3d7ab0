export { Evidence } from './Evidence.tsx'
export { RepairButton, RepairButtons } from './RepairButton.tsx'
export { Remedy, RuledOut } from './Remedy.tsx'
export { useTaskExplanation, useUsableRepairs } from './use-repairs.ts'
