import { PveError, parseTaskResult, type PveApi } from '@steward/pve-client'
import { parseUpid } from '@steward/pve-format'
import type { WriteIntent, TaskEndNow } from '@steward/runbooks'
import { toEngineError } from './errors.ts'

/**
 * Times are whole seconds and clocks differ slightly; a task that started earlier than this does not belong to the
 * request.
 */
export const clockSlackSec = 2

/** The result of a task; null while it is running. */
export async function readTaskResult(api: PveApi, upid: string): Promise<TaskEndNow | null> {
  const node = parseUpid(upid)?.node ?? ''
  try {
    const { data } = await api.call('taskStatus', { node, upid })
    if (data.status !== 'stopped') return null
    const { outcome, exitStatus, warnings } = parseTaskResult(data.exitstatus ?? 'unexpected status')
    return { outcome, words: exitStatus, warnings }
  } catch (error) {
    // If the node no longer knows the task, its result cannot be found.
    if (error instanceof PveError && error.kind === 'bad-request')
      return { outcome: 'lost', words: error.reason, warnings: 0 }
    throw toEngineError(error)
  }
}

/**
 * The task that a call has started although its answer was lost: same node, type, id and user, and not older than the
 * call. Tasks have the time of their node, whose clock may differ from Steward's.
 */
export async function findTaskOfIntent(
  api: PveApi,
  intent: WriteIntent,
  now: number,
  known: readonly string[],
): Promise<string | null> {
  const { act, at, user } = intent
  if (act.kind !== 'pve' || act.task === null || act.node === null) return null
  const { types, id } = act.task
  try {
    const since = at + (await aheadOf(api, act.node, now)) - clockSlackSec
    const { data } = await api.call('nodeTasks', {
      node: act.node,
      source: 'all',
      since,
      limit: 500,
    })
    const found = data
      .filter((task) => types.includes(task.type) && (task.id ?? '') === id && ownerOf(task.user) === ownerOf(user))
      .filter((task) => task.starttime >= since && !known.includes(task.upid))
      .toSorted((a, b) => b.starttime - a.starttime)
    for (const { upid } of found) if (await hasLogged(api, upid, act.task.logs)) return upid
    return null
  } catch (error) {
    throw toEngineError(error)
  }
}

/** Some replies of PVE list a task's token separately from its user. */
const ownerOf = (identity: string) => identity.split('!')[0]

/** Several copies of one guest are tasks with the same type and id; only their logs differ. */
async function hasLogged(api: PveApi, upid: string, logs: string | undefined): Promise<boolean> {
  if (logs === undefined) return true
  const { data } = await api.call('taskLog', { node: parseUpid(upid)?.node ?? '', upid, limit: 20 })
  return data.some((line) => line.t.endsWith(logs))
}

/** How many seconds the node's clock is ahead; 0 without permission to read it (Sys.Audit). */
async function aheadOf(api: PveApi, node: string, now: number): Promise<number> {
  try {
    return (await api.call('nodeTime', { node })).data.time - now
  } catch (error) {
    if (error instanceof PveError && error.kind === 'forbidden') return 0
    throw error
  }
}
