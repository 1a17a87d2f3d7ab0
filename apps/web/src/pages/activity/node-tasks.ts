import type { TaskRow, TaskState } from '@steward/contracts'
import type { PveTask } from '@steward/pve-format'

export function taskStateFromExit(exit: string | null): TaskState {
  if (exit === null) return 'unknown'
  if (exit === 'OK') return 'ok'
  if (/^WARNINGS: \d+$/.test(exit)) return 'warnings'
  // The worker was interrupted, so whether it finished its work is unknown.
  return exit === 'unexpected status' ? 'unknown' : 'failed'
}

/**
 * Converts a task from a node's list, where running tasks have the status "RUNNING" or no end, and the user is the full
 * token id.
 */
export function toTaskRow(row: PveTask): TaskRow {
  const running = row.endtime === undefined && (row.status === undefined || row.status === 'RUNNING')
  const [user = row.user, token] = row.user.split('!')
  return {
    id: row.upid,
    node: row.node,
    type: row.type,
    subject: row.id ?? '',
    user,
    token: row.tokenid ?? token ?? null,
    startedAt: row.starttime,
    endedAt: row.endtime ?? null,
    state: running ? 'running' : taskStateFromExit(row.status ?? null),
    exit: running ? null : (row.status ?? null),
    unconfirmed: false,
  }
}
