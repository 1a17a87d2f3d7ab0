import type { PageCheck } from '@steward/contracts'
import PQueue from 'p-queue'
import type { PageCheckStore } from '../../data/store/tables/page-checks.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { emptyPageHistory, recordResponse, recordStop, type PageHistory } from './page-history.ts'
import { requestPage, type PageResponse } from './request.ts'
import type { PageTarget } from './targets.ts'

/** Just under a minute, because due checks are looked for every few seconds. */
const intervalMs = 55_000
/** While a page is down or starting, somebody is waiting for it. */
const recoveryIntervalMs = 13_000
const concurrency = 32

export type PageChecker = {
  resultOf(id: string): PageCheck
  /** Checks those of the targets that are due, and forgets all other pages. */
  checkDue(targets: readonly PageTarget[]): Promise<void>
  checkNow(target: PageTarget): Promise<PageResponse>
}

type Deps = { clock: Clock; proxy: string | null; store: PageCheckStore; onChange: () => void }

/** Requests web pages and remembers the results. An outage, and that a page was reached, survive a restart. */
export async function createPageChecker({ clock, proxy, store, onChange }: Deps): Promise<PageChecker> {
  const histories = new Map<string, PageHistory>()
  for (const { id, status, downSince } of await store.list()) {
    const check: PageCheck = downSince === null ? emptyPageHistory.check : { state: 'down', status, since: downSince }
    histories.set(id, { ...emptyPageHistory, check, wasReached: true })
  }
  const lastChecks = new Map<string, { atMs: number; access: string }>()
  const queue = new PQueue({ concurrency })
  const historyOf = (id: string) => histories.get(id) ?? emptyPageHistory

  function isDue({ id, mode, access }: PageTarget): boolean {
    if (mode === 'paused') return false
    const last = lastChecks.get(id)
    const { state } = historyOf(id).check
    const isAwaited = state === 'down' || (state === 'starting' && mode === 'excused')
    if (last?.access !== String(access)) return true
    return clock.monotonic() - last.atMs >= (isAwaited ? recoveryIntervalMs : intervalMs)
  }

  async function check({ id, url, access, mode }: PageTarget): Promise<PageResponse> {
    lastChecks.set(id, { atMs: clock.monotonic(), access: String(access) })
    const now = unixSeconds(clock)
    const response = access ? await requestPage(url, access, proxy) : { status: null, isRefused: true, message: '' }
    const before = historyOf(id)
    const after = recordResponse(before, response, { now, isExcused: mode !== 'checked' })
    histories.set(id, after)
    if (after.check === before.check) return response
    onChange()
    const { state, status, since } = after.check
    if (after.wasReached) await store.save({ id, status, downSince: state === 'down' ? since : null })
    return response
  }

  return {
    resultOf: (id) => historyOf(id).check,
    async checkDue(targets) {
      const wanted = new Set(targets.map(({ id }) => id))
      const gone = [...histories.keys()].filter((id) => !wanted.has(id))
      for (const id of gone) {
        histories.delete(id)
        lastChecks.delete(id)
      }
      for (const { id } of targets.filter(({ isStopped }) => isStopped)) histories.set(id, recordStop(historyOf(id)))
      await queue.addAll(targets.filter(isDue).map((target) => () => check(target)))
      for (const id of gone) await store.remove(id)
    },
    // Checks in quick succession must not add up to an outage.
    checkNow: (target) => check({ ...target, mode: 'excused' }),
  }
}
