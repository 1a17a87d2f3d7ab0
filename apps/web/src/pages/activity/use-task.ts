import type { TaskRow } from '@steward/contracts'
import type { TaskStatus, Upid } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery, toApiError } from '../../api/index.ts'
import { useClusterId, useNodes, useTasks } from '../../cluster/index.ts'
import { taskStateFromExit } from './node-tasks.ts'

const everyMs = 2000

/**
 * Merges a task from three sources: its UPID, the cluster's list, and its node's status, which takes precedence. An
 * unreachable node is not queried.
 */
export function useTask(upid: string, parsedUpid: Upid) {
  const cluster = useClusterId()
  const row = useTasks().rows.find(({ id }) => id === upid)
  const node = useNodes().rows.find(({ name }) => name === parsedUpid.node)
  const isAway = node?.state === 'offline'
  const status = useQuery({
    ...pveQuery(cluster, 'taskStatus', { node: parsedUpid.node, upid }),
    enabled: !isAway,
    refetchInterval: ({ state }) => (state.error === null && state.data?.data.status === 'running' ? everyMs : false),
  })
  const reply = status.data?.data
  const task = mergeTask(upid, parsedUpid, row, isAway ? undefined : reply)
  return {
    task,
    isAway,
    running: task.state === 'running' && !task.unconfirmed,
    /** When the node first said that it had ended (browser time); 0 before. */
    endSeenAt: reply?.status === 'stopped' ? status.dataUpdatedAt : 0,
    error: status.error ? toApiError(status.error) : null,
    again: () => void status.refetch(),
  }
}

export function mergeTask(
  upid: string,
  parsedUpid: Upid,
  row: TaskRow | undefined,
  reply: TaskStatus | undefined,
): TaskRow {
  const [user = '', token = null] = parsedUpid.user.split('!')
  const known: TaskRow = row ?? {
    id: upid,
    node: parsedUpid.node,
    type: parsedUpid.type,
    subject: parsedUpid.id,
    user,
    token,
    startedAt: parsedUpid.starttime,
    endedAt: null,
    state: 'unknown',
    exit: null,
    unconfirmed: false,
  }
  if (reply === undefined) return known
  if (reply.status === 'running') return { ...known, state: 'running', exit: null, endedAt: null, unconfirmed: false }
  const exit = reply.exitstatus ?? known.exit
  return { ...known, state: taskStateFromExit(exit), exit, unconfirmed: false }
}
