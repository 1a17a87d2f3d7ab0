import type { TaskRow, TranslatableMessage } from '@steward/contracts'
import { mayHaveInstalled, say } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import type { UpdateRecords } from './records.ts'

const obstacle = say('guest-update.went-back')

/** Whether the last check was of a state that the guest has left. */
export const isOutdated = (stored: { obstacle: TranslatableMessage | null } | null): boolean =>
  stored?.obstacle?.key === obstacle.key

const goesBack = ({ type, state }: TaskRow): boolean =>
  /^(?:qm|vz)(?:rollback|restore)$/.test(type) && (state === 'ok' || state === 'warnings')

/** A node's clock may be ahead, so that a task still looks newer than the check which has followed it. */
const noted = new WeakMap<Cluster, Set<string>>()

async function note(cluster: Cluster, task: TaskRow, records: UpdateRecords): Promise<void> {
  const [vmid, at] = [Number(task.subject), task.endedAt ?? task.startedAt]
  const own = records.forRun(cluster, null)
  const [stored, host] = [records.guest(cluster, vmid), records.host(cluster, vmid)]
  if (stored?.count && stored.count.at < at) await own.saveCheck(vmid, { count: stored.count, obstacle })
  if (host?.listing && host.listing.listedAt < at) await records.saveHost(cluster, vmid, { obstacle })
  const before = (await own.reports(vmid)).filter((it) => mayHaveInstalled(it) && (it.savedAt ?? at) < at)
  // PVE's task does not name the snapshot, and that of an earlier update may still be the way back to good data.
  for (const report of task.type.endsWith('restore') ? before : before.slice(0, 1))
    if (report.wentBackAt === undefined && report.rollback !== 'done')
      await own.saveReport(vmid, { ...report, wentBackAt: at })
}

/** Follows PVE's tasks, because they also show a rollback or restore that was not made in Steward. */
export async function noteRollbacksAndRestores(cluster: Cluster, records: UpdateRecords): Promise<void> {
  const tasks = [...(cluster.anyPoller()?.clusterState().tasks.values() ?? [])].filter(goesBack)
  const known = noted.get(cluster)
  // An update that goes back by itself reads the guest afterwards.
  const due = tasks.filter(({ subject }) => !records.forRun(cluster, null).isUpdating(Number(subject)))
  noted.set(cluster, new Set(tasks.flatMap((task) => (due.includes(task) || known?.has(task.id) ? task.id : []))))
  for (const task of due) if (!known?.has(task.id)) await note(cluster, task, records)
}
