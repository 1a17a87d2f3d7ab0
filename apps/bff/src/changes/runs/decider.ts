import {
  clusterStopOf,
  currentStep,
  stepsOfRun,
  findRunbook,
  hasRunEnded,
  isActive,
  transition,
  type RunRecord,
} from '@steward/runbooks'
import { locksOf } from '../../data/store/tables/run-locks.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { Schedule } from '../../data/store/tables/schedules.ts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { ownerOf, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from './actor-tokens.ts'
import { decisionsFor, eventForDecision, mayDecide, permissionsToContinue, type Decision } from './decisions.ts'
import type { RunExecutor } from './execute/run-executor.ts'
import { hasPermissionsNow } from './plan/missing-permissions.ts'
import { assertMayOverride } from './plan/override.ts'
import { previewRunOf } from './schedule/next-run.ts'
import type { ScheduledChanges } from './schedule/scheduled-changes.ts'
import type { Scheduler } from './schedule/scheduler.ts'
import { wakeNodes } from './wake-on-lan.ts'

type Deps = {
  clock: Clock
  store: RunStore
  executor: RunExecutor
  tokens: Pick<ActorTokens, 'keep'>
  scheduler: Pick<Scheduler, 'wake'>
  scheduled: ScheduledChanges
}

/** Carries out a user's decision about a run, or about the next run of a schedule. */
export function createDecider({ clock, store, executor, tokens, scheduler, scheduled }: Deps) {
  /**
   * Child runs that have begun are finished, because an incomplete guest is useless. Each can still be cancelled
   * separately.
   */
  async function leaveOutChildren(parent: number): Promise<void> {
    for (const child of await store.childrenOf(parent)) {
      const { record, plan } = executor.own(child)
      if (hasRunEnded(record) || record.state === 'needs-attention') continue
      transition(record, { kind: 'parent-cancelled' })
      await store.save(record)
      executor.go(record, plan)
    }
  }

  /** Deciding about another actor's run needs the run's permissions. PVE is asked, because stored ones may be old. */
  async function assertMayDecide(actor: Actor, record: RunRecord, what: Decision): Promise<void> {
    if (!mayDecide(record, actor, what)) throw refusalOf(record, actor, what)
    // The new actor would inherit the run's overrides.
    if (what === 'take-over' && record.overrides) await assertMayOverride(actor)
    // A recurring schedule checks its owner's permissions itself, each time it fires.
    const isOwn = record.user === actor.user || (ownerOf(record) === actor.user && what === 'cancel')
    // Another user can only wake nodes that are off, so the permissions that PVE last reported have to do.
    const isExempt = isOwn || what === 'start-now'
    if (!isExempt && !(await hasPermissionsNow(actor, permissionsToContinue(record))))
      throw new AppError('forbidden', `You lack the permissions in PVE that R-${record.id} needs.`, {
        reason: { key: 'run-permissions' },
      })
  }

  /**
   * A run that was asking a question pauses while its user is signed out or PVE is away, and may not have noticed that
   * this is over. The answer only counts for the step that was due when it arrived, never for a change made later.
   */
  async function restoreQuestion(record: RunRecord): Promise<void> {
    if (record.pausedFor !== 'sign-in' && record.pausedFor !== 'pve') return
    const due = currentStep(record)?.id
    if (!stepsOfRun(record).some(({ id, confirmation }) => id === due && confirmation)) return
    await executor.catchUp(record.id)
    if (currentStep(record)?.id !== due) throw tooLate()
  }

  const logDecision = (actor: Actor, id: number, what: Decision) =>
    store.note(id, unixSeconds(clock), actor.user, { step: null, kind: 'person', text: what })

  async function decideOnSchedule(actor: Actor, schedule: Schedule, what: Decision): Promise<boolean> {
    if (schedule.recurring?.paused) throw tooLate()
    await assertMayDecide(actor, previewRunOf(schedule).record, what)
    if (!(await scheduled.decide(actor, schedule, what))) return false
    await logDecision(actor, schedule.run, what)
    scheduler.wake()
    return true
  }

  async function decideOnRun(actor: Actor, stored: StoredRun, what: Decision): Promise<void> {
    const reopens = hasRunEnded(stored.record) && what === 'undo' && decisionsFor(stored.record, actor).undo
    // A run that has ended or waits for a decision must take its locks again.
    const needsLocks = ['undo', 'undo-anyway', 'retry'].includes(what) && !isActive(stored.record)
    const other = needsLocks ? await store.busy(actor.cluster.record.id, locksOf(stored.plan)) : null
    if (other !== null) throw runBusyError(other)
    // Simultaneous decisions and the engine share one record.
    const { record, plan } = executor.own(stored, reopens)
    if (what === 'confirm') await restoreQuestion(record)
    await assertMayDecide(actor, record, what)
    if (what === 'start-now') {
      await wakeNodes(clusterStopOf(record)?.wakeable ?? [], actor.cluster.record.endpoints)
      await logDecision(actor, record.id, what)
      return actor.cluster.publishRun(record)
    }
    if (record.user === actor.user || what === 'take-over') await tokens.keep(actor)
    // The run may have moved on during the two waits above.
    const event = mayDecide(record, actor, what) ? eventForDecision(what, actor, unixSeconds(clock)) : null
    if (!event) throw tooLate()
    transition(record, event)
    // The firewall's lockout check and the audit log need the address that the next writes are requested from.
    if (needsLocks || what === 'take-over') record.address = actor.address
    await store.save(record)
    await logDecision(actor, record.id, what)
    if (what === 'cancel' && findRunbook(record.runbook)?.batch) await leaveOutChildren(record.id)
    if (hasRunEnded(record)) await executor.close(record, plan)
    else executor.go(record, plan)
    actor.cluster.publishRun(record)
  }

  return { decideOnSchedule, decideOnRun }
}

export const runBusyError = (id: number) =>
  new AppError(
    'run-busy',
    `R-${id} is changing something that this change needs. Wait for it, or open it and cancel it.`,
  )

const tooLate = () =>
  new AppError(
    'run-decision-late',
    'The run does not allow this at the moment. Read it again: `may` lists what it allows.',
  )

/** Distinguishes a decision that only the run's owner may make from one that its state rules out. */
function refusalOf(record: RunRecord, actor: Actor, what: Decision): AppError {
  const owner = ownerOf(record)
  if (!mayDecide(record, { ...actor, user: owner }, what)) return tooLate()
  return new AppError('run-decision-late', `R-${record.id} belongs to ${owner}, so ${actor.user} cannot decide this.`, {
    reason: { key: 'run-not-owner', params: { owner } },
  })
}
