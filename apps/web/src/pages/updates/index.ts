export { NodeUpdates } from './NodeUpdates.tsx'
