export { ReplicationList } from './ReplicationList.tsx'
export { JobStatus } from './JobStatus.tsx'
export { useReplicationJobs } from './use-replication-jobs.ts'
