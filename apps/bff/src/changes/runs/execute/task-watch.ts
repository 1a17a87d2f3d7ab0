import { parseTaskResult, type PveApi } from '@steward/pve-client'
import { PveUnreachable, type TaskEndNow } from '@steward/runbooks'
import { longestExactSleepMs, type Clock } from '../../../runtime/clock.ts'
import { toEngineError } from './errors.ts'
import { readTaskResult } from './wait-task.ts'

type Waiter = {
  upid: string
  /** When the task's own node was last queried, or when the wait began (monotonic clock). */
  askedAloneAt: number
  api: () => PveApi
  cancelled: () => boolean
  offline: () => string | null
  done(end: TaskEndNow | 'cancelled'): void
  fail(error: unknown): void
}

/**
 * Up to this many tasks are polled one by one; more share one list. Either way an end is noticed within two seconds.
 */
const fewWaiters = 2
const fewMs = 1000
const busyPollMs = 1500
/** Most tasks end soon, so up to this many are polled closely at first, then less and less often. */
const maxYoung = 16
const youngMs = 2500
/** A user is probably watching a task that runs alone. */
const youngAloneMs = 8000
const soonestMs = 50
const shareOfAge = 0.3
/**
 * How often a task's own node is queried. The cluster's list shows the tasks of an unresponsive node as running for as
 * long as that lasts.
 */
const askAloneEveryMs = 60_000

export type WaitOptions = {
  api: () => PveApi
  cancelled: () => boolean
  /** A node without which the task cannot end, if it is offline. PVE shows such a task as running for minutes. */
  offline?: () => string | null
}

/**
 * Waits for tasks to end. For many simultaneous runs, one request reads the cluster's own list, with the user's ticket,
 * because users may always see their own tasks.
 */
export type TaskWatch = {
  /** @throws PveUnreachable when the node cannot be asked, or Steward stops. */
  wait(requestAuth: string, upid: string, options: WaitOptions): Promise<TaskEndNow | 'cancelled'>
  stop(): void
}

export function createTaskWatch(clock: Clock): TaskWatch {
  const groups = new Map<string, Set<Waiter>>()
  let stopping = false
  let young = 0

  async function lookAfter(key: string, group: Set<Waiter>) {
    while (group.size > 0) {
      const alone = group.size <= fewWaiters
      if (stopping) for (const waiter of group) waiter.fail(new PveUnreachable('Steward is stopping'))
      else await (alone ? askEach(group) : askList(group, clock.monotonic()))
      for (const waiter of group) if (waiter.cancelled()) waiter.done('cancelled')
      for (const waiter of group) {
        const node = waiter.offline()
        if (node !== null) waiter.fail(new PveUnreachable(`${node} is offline`, { node }))
      }
      if (group.size > 0) await clock.sleep(alone ? fewMs : busyPollMs)
    }
    groups.delete(key)
  }

  /** Null if the task goes on, or needs the attention that the common loop gives it. */
  async function followYoung(upid: string, { api, cancelled, offline }: WaitOptions): Promise<TaskEndNow | null> {
    const since = clock.monotonic()
    const ageMs = () => clock.monotonic() - since
    young += 1
    let isAlone = groups.size === 0
    try {
      while (ageMs() < (isAlone ? youngAloneMs : youngMs) && !cancelled()) {
        if (stopping) break
        const end = await readTaskResult(api(), upid)
        if (end) return end
        isAlone &&= young === 1 && !offline?.()
        await clock.sleep(Math.min(Math.max(soonestMs, Math.round(ageMs() * shareOfAge)), longestExactSleepMs))
      }
      return null
    } finally {
      young -= 1
    }
  }

  return {
    async wait(requestAuth, upid, { api, cancelled, offline = () => null }) {
      const early = young < maxYoung ? await followYoung(upid, { api, cancelled, offline }) : null
      if (early) return early
      return new Promise((resolve, reject) => {
        const group = groups.get(requestAuth) ?? new Set<Waiter>()
        const leave = () => void group.delete(waiter)
        const waiter: Waiter = {
          upid,
          askedAloneAt: clock.monotonic(),
          api,
          cancelled,
          offline,
          done: (end) => (leave(), resolve(end)),
          fail: (error) => (leave(), reject(error)),
        }
        group.add(waiter)
        if (groups.has(requestAuth)) return
        groups.set(requestAuth, group)
        void lookAfter(requestAuth, group)
      })
    },
    stop() {
      stopping = true
    },
  }
}

async function askEach(group: Iterable<Waiter>) {
  await Promise.all([...group].map(askOne))
}

async function askOne(waiter: Waiter) {
  try {
    const end = await readTaskResult(waiter.api(), waiter.upid)
    if (end) waiter.done(end)
  } catch (error) {
    waiter.fail(error)
  }
}

async function askList(group: ReadonlySet<Waiter>, now: number) {
  const waiters = [...group]
  const [first] = waiters
  if (!first) return
  try {
    const { data } = await first.api().call('clusterTasks', {})
    const rows = new Map(data.map((row) => [row.upid, row.status ?? 'RUNNING']))
    // The list is limited, and shows tasks as running while their node does not answer, so the node itself is asked.
    const alone = waiters.filter((waiter) => !rows.has(waiter.upid) || now - waiter.askedAloneAt >= askAloneEveryMs)
    for (const waiter of alone) waiter.askedAloneAt = now
    await askEach(alone)
    for (const waiter of waiters) {
      const status = rows.get(waiter.upid)
      if (status === undefined || status === 'RUNNING') continue
      const { outcome, exitStatus, warnings } = parseTaskResult(status)
      waiter.done({ outcome, words: exitStatus, warnings })
    }
  } catch (error) {
    for (const waiter of waiters) waiter.fail(toEngineError(error))
  }
}
