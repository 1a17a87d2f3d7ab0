import { isDeepStrictEqual } from 'node:util'
import type { UpsStatus } from '@steward/contracts'
import { isRehearsing } from '@steward/verdicts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { StoredUps, UpsStore } from '../../data/store/tables/ups.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { historyAfterRestart, shutdownReasonOf } from './power-policy.ts'
import { factsOf, ruleFactsOf, statusOf } from './status.ts'
import { act, check, read, rehearse, type Watch, type WorkDeps } from './watch.ts'

/** Reads each cluster's UPS, and starts and ends the automatic shutdown. */
export type UpsMonitor = {
  stored(cluster: string): StoredUps | null
  status(cluster: string): UpsStatus | null
  /** The same object until something changes. */
  ruleInput(cluster: string): InternalRuleInput['ups']
  /** Whether a shutdown that has stopped the guests leaves the nodes on, because the power is back. */
  keepsNodesOn(cluster: string): boolean
  /** Saves a change, and reads the UPS at once. */
  change(cluster: string, change: (stored: StoredUps | null) => StoredUps | null): Promise<void>
  round(): Promise<void>
}

type Deps = WorkDeps & {
  log: Log
  store: UpsStore
  findCluster: (id: string) => Cluster | null
}

const readEverySec = { mains: 5, battery: 2 }
/** How often the time of the last reading is saved during an outage. */
const saveEverySec = 30

const noInput: InternalRuleInput['ups'] = { value: null, readAt: 0, call: 'asked by Steward' }
/** Only these outlast a restart. */
const lastingOf = ({ history: { outage, forced }, ...rest }: StoredUps) => [
  rest,
  forced,
  outage && { ...outage, seenAt: 0 },
]

const newWatch = (stored: StoredUps): Watch => ({
  stored,
  reading: null,
  failure: null,
  gap: null,
  readAt: 0,
  charges: [],
  busy: new Set(),
  saved: { ups: stored, at: 0 },
  checkAgainAt: 0,
  startedAt: 0,
  pausedAt: null,
})

export async function createUpsMonitor(deps: Deps): Promise<UpsMonitor> {
  const { clock, log, store, runs, findCluster } = deps
  const watches = new Map<string, Watch>()
  for (const [id, stored] of await store.all())
    watches.set(id, newWatch({ ...stored, history: historyAfterRestart(stored.history, unixSeconds(clock)) }))

  function refreshInput(id: string, watch: Watch): boolean {
    const run = runs.current(id)
    const value = ruleFactsOf(watch, run?.isAutomatic && run.phase !== 'starting' ? run.id : null)
    if (isDeepStrictEqual(value, watch.input?.value)) return false
    watch.input = { value, readAt: watch.readAt, call: `LIST VAR ${watch.stored.name}` }
    return true
  }

  // A power cut that lasts over a restart is still a problem before the first reading.
  for (const [id, watch] of watches) refreshInput(id, watch)

  async function publish(id: string, watch: Watch) {
    const now = unixSeconds(clock)
    const { stored, saved } = watch
    if (watches.get(id) !== watch) return
    const hasChanged = !isDeepStrictEqual(lastingOf(stored), lastingOf(saved.ups))
    if (refreshInput(id, watch) || hasChanged || stored.history.outage) findCluster(id)?.showChange()
    if (!hasChanged && (!stored.history.outage || Math.abs(now - saved.at) < saveEverySec)) return
    watch.saved = { ups: stored, at: now }
    await store.save(id, stored)
  }

  async function exclusively(
    id: string,
    watch: Watch,
    kind: 'read' | 'act' | 'check' | 'rehearse',
    work: () => Promise<void>,
  ) {
    if (watch.busy.has(kind)) return
    watch.busy.add(kind)
    try {
      try {
        await work()
      } finally {
        await publish(id, watch)
      }
    } catch (error) {
      log.error({ err: error, cluster: id, work: kind }, 'the UPS monitor failed')
    } finally {
      watch.busy.delete(kind)
    }
  }

  async function follow(id: string, watch: Watch) {
    await exclusively(id, watch, 'read', () => read(watch, deps))
    const cluster = findCluster(id)
    if (!cluster || watches.get(id) !== watch) return
    void exclusively(id, watch, 'act', () => act(cluster, watch, deps))
    void exclusively(id, watch, 'check', () => check(cluster, watch, deps))
    void exclusively(id, watch, 'rehearse', () => rehearse(cluster, watch, deps))
  }

  return {
    stored: (id) => watches.get(id)?.stored ?? null,
    ruleInput: (id) => watches.get(id)?.input ?? noInput,
    status(id) {
      const [watch, run] = [watches.get(id), runs.current(id)]
      return watch ? statusOf(watch, run?.isAutomatic ? run.id : null) : null
    },
    keepsNodesOn(id) {
      const watch = watches.get(id)
      const facts = watch && factsOf(watch)
      if (!facts || facts.history.forced) return false
      return shutdownReasonOf(facts) === null
    },
    async change(id, change) {
      const before = watches.get(id)
      const stored = change(before?.stored ?? null)
      const isSameDevice =
        before && stored && (['host', 'port', 'name'] as const).every((key) => before.stored[key] === stored[key])
      const watch = isSameDevice ? Object.assign(before, { stored }) : stored && newWatch(stored)
      if (watch) watches.set(id, watch)
      else watches.delete(id)
      await store.save(id, stored)
      if (watch) await follow(id, watch)
      findCluster(id)?.showChange()
    },
    async round() {
      const now = unixSeconds(clock)
      const due = [...watches].filter(([, { readAt, stored }]) => {
        const isUrgent = stored.history.outage !== null || isRehearsing(stored.rehearsal)
        return Math.abs(now - readAt) >= readEverySec[isUrgent ? 'battery' : 'mains']
      })
      await Promise.all(due.map(([id, watch]) => follow(id, watch)))
    },
  }
}
