export { ReplicationList } from './ReplicationList.tsx'
