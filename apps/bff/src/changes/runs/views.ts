import type { RunReply, RunStepView } from '@steward/contracts'
import {
  stepAwaitingConfirmation,
  confirmationDeadline,
  resolveInputRefs,
  hasRunEnded,
  mayHaveChanged,
  newStepRecord,
  say,
  stepsOfRun,
  effectOfCancelling,
  type StepOutputs,
  type NextRun,
  type RunRecord,
} from '@steward/runbooks'
import type { RunStore } from '../../data/store/tables/runs.ts'
import { descriptionOf, type StoredRun } from '../../data/store/tables/stored-run.ts'
import { canSeeChecks, canSeeRun, type Viewer } from '../../users/access/actor.ts'
import { decisionsFor } from './decisions.ts'
import { hasFormerGuest } from './former-guests.ts'
import { locateInterruptedGuests } from './interrupted-guests.ts'
import { ownDetails } from './own-details.ts'
import { waitingManualStep } from './manual-step.ts'
import { readBatchProgress } from './result/batch-items.ts'
import { readRunResult } from './result/run-result.ts'
import { problemOf, readChildren, rowFor, summaryOf } from './rows.ts'

/** A run as shown on its own page: the planned steps, each with its state. */
export async function toRunReply(
  stored: StoredRun,
  context: { viewer: Viewer; store: RunStore; now: number; isOutdated: (offer: NextRun) => boolean },
): Promise<RunReply> {
  const { viewer, store } = context
  const { record, plan } = stored
  const description = descriptionOf(stored)
  const { shutdown } = description
  const may = decisionsFor(record, viewer, description)
  const heldOf = (id: string) => record.steps.find((step) => step.id === id) ?? newStepRecord(id)
  const children = await readChildren(stored, store)
  const whereabouts = locateInterruptedGuests(record, children, viewer)
  const batch = await readBatchProgress(stored, children, { store, canSee: (run) => canSeeRun(viewer, run) })
  const result = await readRunResult(stored, batch, context)
  const waiting = waitingManualStep([record, ...children.map((child) => child.record)])
  // What an interrupted run has done is not known.
  const hasFailedAtOnce = children[0]?.record.state === 'failed' && !whereabouts
  const revert = revertRunOf(stored)
  const suggested = [
    ...(whereabouts?.next ?? []),
    ...(batch && result.outcome ? descriptionOf(batch.origin).next : nextOf(stored, hasFailedAtOnce)),
    ...revert,
  ]
  // The suggestions of a reverted run are for a state that no longer exists.
  const isReverted = revert[0] && (await store.isFollowedBy(record, revert[0]))
  const isOutlived = [stored, ...children].some((run) => hasFormerGuest(run.record, viewer))
  const offers = isReverted || isOutlived ? [] : suggested.filter((offer) => !context.isOutdated(offer))
  return {
    ...rowFor(viewer, summaryOf(stored, children)),
    ...(whereabouts && { guests: whereabouts.guests }),
    result,
    input: record.input,
    checks: canSeeChecks(viewer, record) ? plan.checks : [],
    impact: plan.impact,
    problem: problemOf(record, description),
    left: record.left ?? null,
    changedSince: record.since ?? [],
    cancelling: record.cancelling,
    ...(record.undoing && { undoing: true }),
    ...askingOf(record),
    ...waiting,
    ...(shutdown && { shutdown }),
    ...(await ownDetails[record.runbook]?.(viewer.cluster, plan.subject, { ...record, ...waiting })),
    steps: description.steps.map((step) => {
      const { startedAt, endedAt, upid, problem, words, unanswered, unneeded, outputs, ...held } = heldOf(step.id)
      // A failed step remains failed, even if it cannot be undone.
      const state = held.state === 'kept' && !held.proven ? 'failed' : held.state
      const found = toFound(outputs)
      const flags = { ...(unanswered && { unanswered }), ...(unneeded && { unneeded }) }
      return { ...step, state, startedAt, endedAt, upid, problem, words, found, ...flags }
    }),
    may: { ...may, cancel: may.cancel && (batch !== null || hasMoreToCome(record)) },
    ...(!batch && may.cancel && { cancels: effectOfCancelling(record, stepsOfRun(record)) }),
    log: await store.log(record.id),
    runs: await Promise.all(
      children.map(async (child) => rowFor(viewer, summaryOf(child, await readChildren(child, store)))),
    ),
    next: [...new Map(offers.map((offer) => [JSON.stringify([offer.runbook, offer.input]), offer])).values()].map(
      (next) => ({
        ...next,
        input: resolveInputRefs(next.input, (of) => heldOf(of).outputs),
      }),
    ),
  }
}

function askingOf(record: RunRecord): Pick<RunReply, 'asks'> {
  const confirming = stepAwaitingConfirmation(record)
  const asks = confirming && stepsOfRun(record).find(({ id }) => id === confirming.id)?.confirmation
  return asks ? { asks: { says: asks.says, until: confirmationDeadline(asks, record) } } : {}
}

/**
 * Whether a run can still be cancelled. During its last step there is nothing left to cancel, unless the task can be
 * stopped.
 */
function hasMoreToCome(record: RunRecord): boolean {
  if (record.state !== 'running') return true
  const steps = stepsOfRun(record)
  const at = steps.findIndex(({ id }) => record.steps.find((step) => step.id === id)?.state === 'doing')
  return at < 0 || at < steps.length - 1 || steps[at]?.stopTask !== undefined
}

const toFound = (outputs: StepOutputs): RunStepView['found'] =>
  Object.fromEntries(
    Object.entries(outputs).filter((entry): entry is [string, string | number] => entry[1] !== undefined),
  )

/** Possible next actions, depending on the result. */
function nextOf(run: StoredRun, hasFailedAtOnce: boolean): readonly NextRun[] {
  const { record } = run
  const description = descriptionOf(run)
  if (record.state === 'needs-attention') return leftIn(record)
  if (description.cancelNotice) return description.alternatives
  if (record.state === 'succeeded') return description.next
  const hasFailed =
    record.state === 'failed' || record.state === 'partly' || (record.state === 'undone' && record.problem !== null)
  const litter = (record.litter ?? []).map((volume): NextRun => ({
    runbook: 'storage-file-delete',
    input: volume,
    title: say('storage.remove', { file: volume.volid }),
  }))
  // A process that holds the lock file would block the alternatives too.
  const isLocked = record.steps.some(
    ({ problem }) => problem?.key === 'engine.lock-file' || problem?.params?.['cause'] === 'guest-busy',
  )
  const isSequence = (hasFailed || record.state === 'cancelled') && description.batch?.isSequence
  // Then there is nothing to restore: a guest that has ignored its shutdown needs no start.
  if (isSequence && hasFailedAtOnce) return litter
  // A cancel also skips the last part of a sequence, which restores what the first has changed.
  const isCutShort = record.state === 'cancelled' && isSequence
  return [...litter, ...((hasFailed || isCutShort) && !isLocked ? description.alternatives : [])]
}

/** The run that reverts this one. It is not offered while this run may still write. */
function revertRunOf(run: StoredRun): NextRun[] {
  const { record } = run
  const isStill = hasRunEnded(record) || record.state === 'needs-attention'
  const back = descriptionOf(run).revert
  // A user's command is not counted as a write.
  const hasBegun = record.steps.some((step) => mayHaveChanged(step) || step.state === 'done')
  return back && isStill && hasBegun ? [back] : []
}

/** The remains of a guest whose creation was interrupted: PVE keeps its lock, which blocks both a retry and the undo. */
function leftIn(record: RunRecord): NextRun[] {
  return stepsOfRun(record).flatMap(({ id, createsGuest: makes }) => {
    const held = record.steps.find((step) => step.id === id)
    const brokeOff = held && ['failed', 'undo-failed'].includes(held.state) && mayHaveChanged(held)
    if (!makes || !brokeOff) return []
    const { vmid, name } = makes
    return [{ runbook: 'guest-delete', input: { vmid, halfMade: true }, title: say('delete.left-over', { name }) }]
  })
}
