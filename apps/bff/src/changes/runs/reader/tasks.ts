import type { CallReply, PveApi } from '@steward/pve-client'
import type { LiveTask, TaskReader } from '@steward/runbooks'
import { knowledgeOfTask } from '../../../health/explain-task.ts'
import { readTaskLogEnds } from '../../../pve/failures/task-log.ts'
import { readTaskResult } from '../execute/wait-task.ts'
import type { ReaderContext } from './reader-context.ts'

export const taskReader = ({ api, clusterView }: ReaderContext, hide: (text: string) => string): TaskReader => ({
  log: async (upid) => (await readTaskLogEnds(api(), upid)).map(hide),
  knowledge: (upid, log) => knowledgeOfTask(clusterView(), upid, log),
  end: (upid) => readTaskResult(api(), upid),
})

/** Tasks that the node has just found running. */
export async function readActiveTasks(api: PveApi, node: string): Promise<LiveTask[]> {
  const { data } = await api.call('nodeTasks', { node, source: 'active', limit: 500 })
  return data.map(toLiveTask)
}

export async function readRecentTasks(api: PveApi, node: string): Promise<LiveTask[]> {
  const { data } = await api.call('nodeTasks', { node, source: 'all', limit: 500 })
  return data.map(toLiveTask)
}

/** Tasks that leave a guest as it is. */
const harmless = /^(vzdump|(vnc|spice|term)(proxy|shell)?)$/

export async function readLastTask(
  api: PveApi,
  { node, vmid }: { node: string; vmid: number },
): Promise<LiveTask | null> {
  const { data } = await api.call('nodeTasks', { node, vmid, source: 'all', limit: 200 })
  const [last] = data
    .filter(({ type, id }) => id === String(vmid) && !harmless.test(type))
    .toSorted((a, b) => b.starttime - a.starttime || (a.upid < b.upid ? 1 : -1))
  return last ? toLiveTask(last) : null
}

const toLiveTask = (task: CallReply<'nodeTasks'>[number]): LiveTask => ({
  upid: task.upid,
  type: task.type,
  id: task.id ?? '',
  user: task.user,
  startedAt: task.starttime,
})
