export { SpaceLead } from './SpaceLead.tsx'
export { SpaceSummary } from './SpaceSummary.tsx'
