export { SpaceSummary } from './SpaceSummary.tsx'
