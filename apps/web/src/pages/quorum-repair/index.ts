export { QuorumRepair } from './QuorumRepair.tsx'
export { joinNames } from './join-names.ts'
