export { NodeLog } from './NodeLog.tsx'
