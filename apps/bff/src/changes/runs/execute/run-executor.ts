import {
  findRunbook,
  hasRunEnded,
  isActive,
  RunReplaced,
  say,
  transition,
  type RunRecord,
  serverTraitsOf,
} from '@steward/runbooks'
import { runsConflict } from '../../../data/store/tables/run-locks.ts'
import type { StoredPlan, StoredRun } from '../../../data/store/tables/stored-run.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import { rootRunId } from '../batch/root-run.ts'
import { createCorosyncRestarts } from '../corosync-restart.ts'
import { createNetworkChanges } from '../network-change.ts'
import { createStoppingNodes, type StoppingNodesTracker } from '../stopping-nodes.ts'
import { hasReachedGoal } from './reached-goal.ts'
import { createRunDriver, type DrivenRun, type ExecutorDeps } from './run-driver.ts'

/** The active runs of this process. Each continues as far as possible, and again when the reason for its wait has ended. */
export type RunExecutor = {
  /** Starts or continues a run; an active one notices the change itself. */
  go(record: RunRecord, plan: StoredPlan): void
  /**
   * The only record of a run in this process, read from the database if there is none yet. All changes are made to this
   * record.
   */
  own(stored: StoredRun, reopen?: boolean): StoredRun
  /** Ends a run that another one replaces. The new run takes over its task in PVE. */
  overtake(stored: StoredRun, by: number): Promise<void>
  /** Ends a run by a user's decision: writes it to the audit log and removes it from memory. */
  close(record: RunRecord, plan: StoredPlan): Promise<void>
  /**
   * Ends all runs of a removed cluster, and records the progress of each in the audit log. Resolves when the last one
   * has stopped, so that none continues in another cluster with the same id.
   */
  forget(cluster: string): Promise<void>
  /** The current record of an active run. */
  live(id: number): RunRecord | null
  /** The records of all unfinished runs in this process. */
  all(): RunRecord[]
  networkChange: ReturnType<typeof createNetworkChanges>
  corosyncRestart: ReturnType<typeof createCorosyncRestarts>
  /** The nodes of a cluster that runs are rebooting or shutting down. */
  stoppingNodes: StoppingNodesTracker['of']
  /** Whether a run that may interrupt this guest is working on it or on its node. */
  interrupts(cluster: string, guest: { id: string; node: string }): boolean
  /** Checks every waiting run again: a user has signed in, a pause has ended, or PVE may be back. */
  wake(): void
  /** Checks one paused run again, and resolves when it has ended or waits anew. */
  catchUp(id: number): Promise<void>
  /** Called before a run's first step. */
  onBegin(listen: (record: RunRecord) => void): void
  onSettled(listen: (record: RunRecord) => void): void
  stop(): Promise<void>
}

type Held = DrivenRun & {
  work: Promise<void> | null
  /** Why the run should be advanced again: a user's decision, or a possible end of its wait. */
  again: 'decided' | 'woken' | null
}

export function createRunExecutor(deps: ExecutorDeps): RunExecutor {
  const { clock, store } = deps
  const held = new Map<number, Held>()
  const listeners: ((record: RunRecord) => void)[] = []
  const beginListeners: typeof listeners = []
  const driver = createRunDriver(deps)
  const { auditEnd, isStopping } = driver

  async function work(entry: Held) {
    const { record, plan } = entry
    if (!deps.findCluster(record.cluster)) return driver.rest(record)
    const book = findRunbook(record.runbook)
    if (!book) throw new Error(`no runbook ${record.runbook}`)
    if (book.batch) return driver.advanceBatch(entry, book.batch(record.input, record.facts))
    if (record.steps.every(({ state }) => state === 'waiting')) for (const listen of beginListeners) listen(record)
    const secrets = await deps.secrets.open(record.input)
    do {
      entry.again = null
      await driver.advance(entry, book, secrets, () => othersAtWork({ record, plan }))
    } while (goesOn(entry))
  }

  /** A run that waits for a user's decision never continues for another reason. */
  const goesOn = ({ record, again }: Held) =>
    !isStopping() &&
    !hasRunEnded(record) &&
    (again === 'decided' || (again === 'woken' && record.state !== 'needs-attention'))

  const hold = (record: RunRecord, plan: StoredPlan): Held =>
    held.getOrInsert(record.id, { record, plan, work: null, again: null, overtaken: new AbortController() })

  function release(record: RunRecord) {
    held.delete(record.id)
    stoppingNodes.noteEnd(record)
    // The readings are kept while the batch is active; a child run that waits for a user may end long after it.
    const together = rootRunId(record)
    if (held.has(together)) return
    driver.release(together)
  }

  function go(record: RunRecord, plan: StoredPlan, why: 'decided' | 'woken' = 'decided') {
    const entry = hold(record, plan)
    if (entry.work) {
      if (entry.again !== 'decided') entry.again = why
      return
    }
    // This pass handles all earlier wake-ups; only later ones advance the run again.
    entry.again = null
    entry.work = work(entry)
      .catch((error: unknown) => {
        if (!isStopping() && !(error instanceof RunReplaced))
          deps.log.error({ err: error, run: record.id }, 'a run stopped unexpectedly')
      })
      .finally(() => settled(entry))
  }

  function settled(entry: Held) {
    const { record, plan } = entry
    entry.work = null
    // Another run has replaced this one under the same id.
    if (held.get(record.id) !== entry) return
    if (hasRunEnded(record)) release(record)
    else if (goesOn(entry)) return go(record, plan)
    if (record.parent !== null) driver.noteChildStopped(record.parent)
    for (const listen of listeners) listen(record)
  }

  const all = () => [...held.values()].map(({ record }) => record)
  const stoppingNodes = createStoppingNodes(all, () => unixSeconds(clock))

  function publishRun(record: RunRecord) {
    deps.findCluster(record.cluster)?.publishRun(record)
  }

  /** A run that waited for a user held no locks, so another one may have its subject now. */
  const othersAtWork = ({ record, plan }: StoredRun): boolean =>
    [...held.values()].some((other) => isActive(other.record) && runsConflict({ record, plan }, other))

  return {
    go: (record, plan) => go(record, plan),
    own({ record, plan }, reopen = false) {
      if (hasRunEnded(record) && !reopen) return { record, plan }
      const entry = hold(record, plan)
      return { record: entry.record, plan: entry.plan }
    },
    async overtake(stored, by) {
      const entry = held.get(stored.record.id)
      entry?.overtaken.abort(new RunReplaced('another run took its place'))
      // The record is copied, because the old loop may still change it before it stops.
      const record = structuredClone(entry?.record ?? stored.record)
      transition(record, { kind: 'replace', problem: say('engine.overtaken', { id: by }), at: unixSeconds(clock) })
      release(record)
      await store.save(record)
      await store.note(record.id, unixSeconds(clock), record.user, { step: null, kind: 'state', text: 'cancelled' })
      await auditEnd(record, stored.plan)
      publishRun(record)
    },
    async close(record, plan) {
      release(record)
      await auditEnd(record, plan)
    },
    async forget(cluster) {
      const ofCluster = () => [...held.values()].filter(({ record }) => record.cluster === cluster)
      // A batch may be about to start another child run.
      for (let own = ofCluster(); own.length > 0; own = ofCluster()) {
        for (const { record, overtaken } of own) {
          overtaken.abort(new RunReplaced('its cluster is not connected any more'))
          release(record)
        }
        await Promise.all(own.flatMap(({ work }) => work ?? []))
      }
      for (const { record, plan } of await store.unfinished())
        if (record.cluster === cluster)
          await auditEnd({ ...record, state: 'given-up', endedAt: unixSeconds(clock) }, plan)
    },
    live: (id) => held.get(id)?.record ?? null,
    all,
    networkChange: createNetworkChanges(all),
    corosyncRestart: createCorosyncRestarts(all),
    stoppingNodes: stoppingNodes.of,
    interrupts: (cluster, guest) =>
      held.values().some((run) => run.record.cluster === cluster && mayInterrupt(run, guest)),
    wake() {
      for (const { record, plan } of held.values()) {
        if (
          hasReachedGoal(record, (vmid) => deps.findCluster(record.cluster)?.guest(vmid)) &&
          !othersAtWork({ record, plan })
        )
          transition(record, { kind: 'goal-reached', at: unixSeconds(clock) })
        if (record.state === 'paused' || record.state === 'running') go(record, plan, 'woken')
      }
    },
    async catchUp(id) {
      const entry = held.get(id)
      if (!entry) return
      // A pass that is under way may have begun before the reason for the pause ended.
      await entry.work
      if (entry.record.state === 'paused' && !entry.work) go(entry.record, entry.plan, 'woken')
      await entry.work
    },
    onBegin: (listen) => void beginListeners.push(listen),
    onSettled: (listen) => void listeners.push(listen),
    async stop() {
      driver.stop()
      await Promise.all([...held.values()].flatMap((entry) => entry.work ?? []))
    },
  }
}

function mayInterrupt({ record, plan }: StoredRun, guest: { id: string; node: string }): boolean {
  if (serverTraitsOf(record.runbook).stopsCluster && isActive(record)) return true
  if (record.state !== 'running' || plan.impact.downtime === 'none') return false
  const { kind, id } = plan.subject
  return kind === 'guest' ? id === guest.id : kind === 'node' && id === guest.node
}
