export { QuorumRepair } from './QuorumRepair.tsx'
export { joinNames } from './join-names.ts'
export { RepairStep } from './RepairStep.tsx'
