import { useT } from '../messages/index.ts'
import { seesOwnTasksOnly } from './cluster-data.ts'
import { useCluster } from './use-rows.ts'

/** A note that the user only sees their own tasks. Shown wherever tasks are listed or counted. */
export function OwnTasksNote() {
  const t = useT()
  const { clusterStatus } = useCluster()
  if (!clusterStatus || !seesOwnTasksOnly(clusterStatus)) return null
  return <p className="text-xs text-ink-3">{t('overview:tasksOwnOnly')}</p>
}
