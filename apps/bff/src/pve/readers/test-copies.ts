import type { ClusterReadings } from '@steward/cluster-state'
import { isTestCopy, isTestVmid } from '@steward/runbooks'
import type { RoundResults } from './round-results.ts'

/**
 * Removes the copies of restore tests, and their tasks, from what was read. No rule, board, history or schedule sees
 * them, because all of those start from the cluster state. Only their VMIDs are kept, to find those left behind.
 */
export function withoutTestCopies(read: Partial<ClusterReadings>, gathered: RoundResults): Partial<ClusterReadings> {
  const { resources, tasks } = read
  if (tasks?.some(isOfCopy)) return { ...read, tasks: tasks.filter((task) => !isOfCopy(task)) }
  if (!resources) return read
  const copies = resources.filter(({ vmid, name }) => vmid !== undefined && isTestCopy({ vmid, name }))
  gathered.testCopies = copies.flatMap(({ vmid }) => vmid ?? [])
  return copies.length === 0 ? read : { ...read, resources: resources.filter((row) => !copies.includes(row)) }
}

const isOfCopy = ({ id }: { id?: string | undefined }): boolean => isTestVmid(Number(id))
