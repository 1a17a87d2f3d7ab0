import type { CallReply } from '@steward/pve-client'
import type { GuestNow, LockFileNow } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import { unixSeconds } from '../../../../runtime/clock.ts'
import { parseLockHolders } from '../../../../channel/lock-holders.ts'
import { isLargeBatchChild, type ReaderContext } from '../reader-context.ts'
import type { ShellReads } from '../shell-reads.ts'

/** A plan checks PVE's tasks by itself, and PVE's other processes hold the file for half a minute at most. */
const pveProcess = /^(?:task\b|qm$|pct$|pve|vzdump)/
const recentSec = 1800

export async function readLockFile(
  context: ReaderContext,
  shell: ShellReads,
  { kind, node, vmid }: Pick<GuestNow, 'kind' | 'node' | 'vmid'>,
): Promise<LockFileNow | null> {
  const { nodes, tasks } = context.clusterState()
  // SSH to a node that is off would delay the plan until it times out.
  if (isLargeBatchChild(context) || !reachOf(nodes.get(node)).isMember) return null
  const printed = await shell({ name: 'lock-holders', kind, vmid }, node)
  if (printed?.status === 0) {
    const holders = parseLockHolders(printed.output)
    // The programs that a task starts inherit its lock.
    const [holder] = holders.some(({ command }) => pveProcess.test(command)) ? [] : holders
    return holder ? { state: 'held', ...holder } : null
  }
  const since = unixSeconds(context.clock) - recentSec
  const mayHaveTimedOut = [...tasks.values()].some(
    ({ subject, startedAt, exit }) =>
      subject === String(vmid) && startedAt > since && (exit === null || timedOut(exit)),
  )
  if (!mayHaveTimedOut) return null
  // The last poll may be half a minute old.
  const { data } = await context.api().call('nodeTasks', { node, vmid, source: 'all', limit: 20 })
  return hasTimedOutAlone(data.filter(({ type }) => !/proxy|shell/.test(type))) ? { state: 'timed-out' } : null
}

const timedOut = (exit = ''): boolean => exit.includes("can't lock file")

/** The newest task failed on the lock file, and no other task can have held it. */
function hasTimedOutAlone(tasks: CallReply<'nodeTasks'>): boolean {
  const [last] = tasks.toSorted((a, b) => b.starttime - a.starttime)
  if (!last || !timedOut(last.status)) return false
  return tasks.every(({ status, endtime = Infinity }) => timedOut(status) || endtime < last.starttime)
}
