export { QuorumHead } from './QuorumHead.tsx'
export { QuorumTab } from './QuorumTab.tsx'
