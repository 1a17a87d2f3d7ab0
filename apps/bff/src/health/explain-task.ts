import { explain, type Knowledge } from '@steward/causes'
import type { Explanation } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { parseBackupLog, parseUpid } from '@steward/pve-format'
import { AppError } from '../runtime/app-error.ts'
import type { AccessFilter } from '../pve/permissions/visibility.ts'
import type { ClusterView } from '../clusters/views.ts'
import { readTaskLogEnds } from '../pve/failures/task-log.ts'

type View = {
  poller: Pick<ClusterView['poller'], 'clusterState'>
  view: { access: Pick<AccessFilter, 'row'> & Partial<Pick<AccessFilter, 'seesAll'>> }
  diagnosis: Partial<Pick<ClusterView['diagnosis'], 'knowledge'>>
}

/** What Steward knows about a task's guest and node, as far as the user may see it. */
export function knowledgeOfTask(
  { poller, view: { access }, diagnosis }: View,
  upid: string,
  log: readonly string[],
): Knowledge {
  const { node = '', type, id = '' } = parseUpid(upid) ?? {}
  const { guests, storages, tasks } = poller.clusterState()
  const backup = type === 'vzdump' ? parseBackupLog(log) : null
  const guest = guests.get(id || String(backup?.results.find(({ isOk }) => !isOk)?.vmid))
  const place = { node, vmid: guest && access.row.guests(guest)?.vmid, storage: backup?.storage ?? undefined }
  const known = diagnosis.knowledge?.({ ...place, failedAt: tasks.get(upid)?.endedAt ?? undefined }) ?? place
  if (access.seesAll) return known
  const isVisible = ({ storage }: { storage: string }): boolean => {
    const row = storages.get(`${node}/${storage}`)
    return row !== undefined && access.row.storages(row) !== null
  }
  const { guest: settings, storages: all, outdated }: Knowledge = known
  return { ...place, outdated, guest: settings, storages: all?.filter(isVisible) }
}

/** `api` has the user's own ticket, so PVE decides whether they may read the log. */
export async function explainTask(view: View, api: PveApi, upid: string): Promise<Explanation> {
  const task = parseUpid(upid)
  if (!task) throw new AppError('bad-input', 'This is not the ID of a task.', { fields: { upid: 'not a UPID' } })
  const log = await readTaskLogEnds(api, upid)
  // The log of a task that was killed has no last line.
  const status = view.poller.clusterState().tasks.get(upid)?.exit ?? null
  return explain({ type: task.type, status, log }, knowledgeOfTask(view, upid, log), {
    kind: 'task',
    node: task.node,
    upid,
  })
}
