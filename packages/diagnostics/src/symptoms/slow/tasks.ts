import { limitBackupJob, page } from '@steward/causes/repairs'
import { copyingTask } from '../../helpers/disk-load.ts'
import { repairsFor, type Cause } from '../result.ts'
import { stepOf, type SlowFacts } from './load.ts'

/** A backup, or another task that copies disks, which runs on the node at the diagnosed time. */
export function findCopyingTask(facts: SlowFacts): ({ type: string } & Pick<Cause, 'evidence' | 'repairs'>) | null {
  const { guest, tasks = [], at, metrics, backupJobs = [] } = facts
  const step = stepOf(metrics?.guest ?? [])
  const task = tasks.find(
    ({ type, startedAt, endedAt }) =>
      copyingTask.test(type) && (at === undefined ? endedAt === null : startedAt <= at && (endedAt ?? at) >= at - step),
  )
  if (!task) return null
  const [job, second] = task.type === 'vzdump' ? backupJobs : []
  const show = repairsFor(guest, [page('show-tasks', 'activity')])
  return { type: task.type, evidence: [task.id], repairs: job && !second ? [...limitBackupJob(job), ...show] : show }
}
