import type { TicketAuth } from '@steward/pve-client'
import { findRunbook, initialStatus, transition, type RunRecord, serverTraitsOf } from '@steward/runbooks'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { toRunActor, type Actor } from '../../users/access/actor.ts'
import { runBusyError } from './decider.ts'
import type { RootTickets } from './execute/root-tickets.ts'
import type { RunExecutor } from './execute/run-executor.ts'
import { recordFromPlan } from './plan/from-plan.ts'
import type { PreparedPlan } from './plan/plans.ts'
import { changedSince } from './plan/start-conditions.ts'

export type StarterDeps = {
  clock: Clock
  store: RunStore
  executor: RunExecutor
  roots: Pick<RootTickets, 'put'>
  sessions: Pick<Sessions, 'keepFor'>
}
type From = { key: string; parent: number | null; continues?: number; root?: TicketAuth | undefined; reserved?: number }

const keptSignInMs = 12 * 3600_000
const keepsSignIn = (made: PreparedPlan): boolean =>
  (made.children ?? [made]).some(({ plan }) => serverTraitsOf(plan.runbook).keepsSignIn)

/** Stores a plan as a run, ends the runs that it replaces, and starts it. */
export function createRunStarter({ clock, store, executor, roots, sessions }: StarterDeps) {
  async function begin(
    actor: Actor,
    made: PreparedPlan,
    { root, reserved: id, ...from }: From,
  ): Promise<{ id: number }> {
    const { plan } = recordFromPlan(made)
    const record = newRecord(actor, made, { ...from, at: unixSeconds(clock) })
    const requester = actor.user
    // A child run uses the readings of its batch, and the batch's own changes since then.
    let created = await store.create(
      { record, plan },
      { requester, ...(id !== undefined && { reserved: id }), ...(from.parent === null && { since: made.since }) },
    )
    const reserved = created.kind === 'busy' ? await makeRoom(actor, created.id, made) : null
    if (reserved !== null) created = await store.create({ record, plan }, { requester, reserved })
    if (created.kind === 'touched') throw changedSince()
    if (created.kind === 'busy') throw runBusyError(created.id)
    if (created.kind === 'created') {
      if (root) roots.put(created.id, actor.user, root)
      const run = { ...record, id: created.id }
      try {
        await endReplaced(actor, created.id, made)
        if (actor.kind === 'user' && from.parent === null && keepsSignIn(made))
          await sessions.keepFor(created.id, [{ cluster: run.cluster, user: run.user }], clock.now() + keptSignInMs)
      } finally {
        // A cancel of the parent during the save did not find this child run yet.
        if (from.parent !== null && executor.live(from.parent)?.cancelling)
          transition(run, { kind: 'parent-cancelled' })
        // The run holds its locks from now on, so it must start whatever happened to the replaced one.
        executor.go(run, plan)
      }
    }
    return { id: created.id }
  }

  const replaces = ({ plan }: PreparedPlan, { record }: StoredRun): boolean =>
    findRunbook(plan.runbook)?.replaces?.includes(record.runbook) ?? false

  /** A run that waits for a decision about the same problem is replaced by this one. */
  async function endReplaced({ cluster }: Actor, by: number, made: PreparedPlan): Promise<void> {
    for (const other of await store.waitingOn(cluster.record.id, made.plan.subject))
      if (replaces(made, other)) await executor.overtake(other, by)
  }

  /**
   * Forcing a guest off replaces the shutdown that hangs: that run is ended, and its task is the one to end. Returns
   * the id for the new run.
   */
  async function makeRoom({ cluster }: Actor, id: number, made: PreparedPlan): Promise<number | null> {
    const other = await store.find(cluster.record.id, id)
    if (!other || !replaces(made, other)) return null
    const reserved = await store.reserveId()
    await executor.overtake(other, reserved)
    return reserved
  }

  return begin
}

function newRecord(
  actor: Actor,
  made: PreparedPlan,
  { at, ...origin }: Pick<RunRecord, 'key' | 'parent' | 'continues'> & { at: number },
): Omit<RunRecord, 'id'> {
  return {
    ...recordFromPlan(made).record,
    cluster: actor.cluster.record.id,
    ...initialStatus(made.runAs?.user ?? actor.user, made.runAs?.actor ?? toRunActor(actor)),
    address: actor.address,
    ...origin,
    startedAt: at,
    guests: {},
  }
}
