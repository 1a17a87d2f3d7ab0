import type { RunReply, RunRow, RunStepView } from '@steward/contracts'
import {
  stepAwaitingConfirmation,
  confirmationDeadline,
  describeShutdown,
  shutdownProgressOf,
  resolveInputRefs,
  resolveKnownOutputs,
  findRunbook,
  isScheduled,
  hasRunEnded,
  outputLookupFor,
  mayHaveChanged,
  newStepRecord,
  say,
  toPlannedSteps,
  effectOfCancelling,
  type StepOutputs,
  type NextRun,
  type RunRecord,
  type Step,
  type StepRecord,
  type ShellModeOf,
} from '@steward/runbooks'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { StoredRun } from '../../data/store/tables/stored-run.ts'
import { canSeeChecks, canSeeRun, ownerOf, type Viewer } from '../../users/access/actor.ts'
import { cancelledUpdateNotice } from './cancel-notice.ts'
import { countBatchStepsDone, isStepDone } from './batch/steps-done.ts'
import { decisionsFor } from './decisions.ts'
import { hasFormerGuest, isFormerGuest } from './former-guests.ts'
import { locateInterruptedGuests } from './interrupted-guests.ts'
import { readRebuildDetails } from './rebuild-details.ts'
import { waitingManualStep } from './manual-step.ts'
import { canRepeat, readBatchProgress, type BatchProgress } from './result/batch-items.ts'
import { remainderOf } from './result/remainder.ts'
import { readRunResult } from './result/run-result.ts'
import { hasSecrets } from './secrets.ts'

/** A run as shown in a list. */
export async function toRunRow({ record, plan }: StoredRun, store: RunStore, viewer: Viewer): Promise<RunRow> {
  const againAt =
    record.state === 'running' ? record.steps.find((step) => step.againAt !== undefined)?.againAt : undefined
  const batch = findRunbook(record.runbook)?.batch?.(record.input, record.facts) ?? null
  const children = batch && (await store.childrenOf(record.id))
  const over = children?.filter((child) => hasRunEnded(child.record)) ?? []
  const changes = new Set(
    [record, ...(batch?.runs ?? [])].flatMap(({ runbook }) => findRunbook(runbook)?.changes ?? []),
  )
  const power = shutdownProgressOf(record)
  return {
    id: record.id,
    runbook: record.runbook,
    ...(changes.size > 0 && { changes: [...changes] }),
    subject: plan.subject,
    ...(plan.subject.kind === 'guest' && isFormerGuest(record, plan.subject.id, viewer) && { isGuestReplaced: true }),
    title: plan.title,
    state: record.state,
    pausedFor: record.pausedFor,
    waitsOn: record.pausedFor === 'person' ? nodeByHand(record) : null,
    user: ownerOf(record),
    ...(ownerOf(record) !== record.user && { token: record.user }),
    startedAt: record.startedAt,
    // During an undo the record keeps its former end, which holds again if the undo is abandoned.
    endedAt: hasRunEnded(record) ? record.endedAt : null,
    stepsDone: children ? countBatchStepsDone(record, children) : record.steps.filter(isStepDone).length,
    stepsTotal: record.steps.length,
    told: record.state === 'succeeded' ? (lastNeededStep(record)?.problem ?? null) : (record.left ?? problemOf(record)),
    parent: record.parent,
    children: children && {
      total: batch?.runs.length ?? 0,
      ended: over.length,
      failed: children.filter(({ record: child }) =>
        hasRunEnded(child)
          ? child.state !== 'succeeded'
          : record.state === 'partly' && child.state === 'needs-attention',
      ).length,
    },
    planned: isScheduled(record) && record.planned ? { from: record.planned.from, until: record.planned.until } : null,
    ...(record.planned?.follows !== undefined && { follows: record.planned.follows }),
    ...(record.planned?.schedule !== undefined && { schedule: record.planned.schedule }),
    ...timerOf(record),
    ...(power && { power }),
    ...(againAt !== undefined && { againAt }),
    ...(record.state === 'running' && children && waitingChildOf(children)),
  }
}

/** A batch keeps its locks while its child runs wait for their user, so only its row says that it is paused. */
function waitingChildOf(
  children: readonly StoredRun[],
): Pick<RunRow, 'state' | 'pausedFor' | 'waitsOn' | 'told'> | null {
  const records = children.map(({ record }) => record)
  const child = records.find(({ pausedFor }) => ['person', 'confirmation', 'root-sign-in'].includes(pausedFor ?? ''))
  if (!child || records.some(({ state }) => state === 'running')) return null
  const told = say('engine.child-waits', { id: child.id })
  return { state: 'paused', pausedFor: 'person', waitsOn: nodeByHand(child), told }
}

const lastNeededStep = ({ steps }: RunRecord) => steps.findLast(({ unneeded }) => !unneeded)

/**
 * The deadline of a rollback timer. It is also shown while the node cannot be reached, when the user has not been asked
 * yet.
 */
function timerOf(record: RunRecord): Pick<RunRow, 'returnsAt'> {
  if (record.state !== 'running' && record.state !== 'paused') return {}
  const isDone = (id: string) => record.steps.some((step) => step.id === id && step.state === 'done')
  const steps = findRunbook(record.runbook)?.steps(record.input, record.facts, outputLookupFor(record)) ?? []
  const asks = steps.find(
    ({ id, confirmation }) => confirmation && isDone(confirmation.since) && !isDone(id),
  )?.confirmation
  return asks ? { returnsAt: confirmationDeadline(asks, record) } : {}
}

/** The node on which the user has to run a command, which may belong to a step or to its undo. */
function nodeByHand({ steps }: RunRecord): string | null {
  const acts = steps.flatMap(({ byHand, state, intent, back }) => [
    ...(byHand && state === 'doing' && intent ? [intent.act] : []),
    ...(back?.byHand ? [back.intent.act] : []),
  ])
  return acts.flatMap((act) => (act.kind === 'shell' ? act.node : []))[0] ?? null
}

/** The reason for the run's state. An undo that asks first comes before an earlier problem of the run. */
const problemOf = (record: RunRecord): RunReply['problem'] =>
  record.since ? say('engine.changed-since') : (record.problem ?? cancelledUpdateNotice(record))

/** A run as shown on its own page: the planned steps, each with its state. */
export async function toRunReply(
  stored: StoredRun,
  context: { viewer: Viewer; store: RunStore; now: number; isOutdated: (offer: NextRun) => boolean },
): Promise<RunReply> {
  const { viewer, store } = context
  const { record, plan } = stored
  const book = findRunbook(record.runbook)
  const steps = (book?.steps(record.input, record.facts, outputLookupFor(record)) ?? []).map((step) => ({
    ...step,
    act: step.act && resolveKnownOutputs(record, step.act),
  }))
  const may = decisionsFor(record, viewer)
  const heldOf = (id: string) => record.steps.find((step) => step.id === id) ?? newStepRecord(id)
  const children = book?.batch ? await store.childrenOf(record.id) : []
  const whereabouts = locateInterruptedGuests(record, children, viewer)
  const batch = await readBatchProgress(stored, children, { store, canSee: (run) => canSeeRun(viewer, run) })
  const result = await readRunResult(stored, batch, context)
  const waiting = waitingManualStep([record, ...children.map((child) => child.record)])
  // What an interrupted run has done is not known.
  const hasFailedAtOnce = children[0]?.record.state === 'failed' && !whereabouts
  const revert = revertRunOf(record)
  const suggested = [
    ...(whereabouts?.next ?? []),
    ...againOf(record, batch),
    ...(nextOf(batch && result.outcome ? { ...batch.origin.record, state: 'succeeded' } : record, hasFailedAtOnce) ??
      []),
    ...revert,
  ]
  // The suggestions of a reverted run are for a state that no longer exists.
  const isReverted = revert[0] && (await store.isFollowedBy(record, revert[0]))
  const isOutlived = [stored, ...children].some((run) => hasFormerGuest(run.record, viewer))
  const offers = isReverted || isOutlived ? [] : suggested.filter((offer) => !context.isOutdated(offer))
  return {
    ...(await toRunRow(stored, store, viewer)),
    ...(whereabouts && { guests: whereabouts.guests }),
    result,
    input: record.input,
    checks: canSeeChecks(viewer, record) ? plan.checks : [],
    impact: plan.impact,
    problem: problemOf(record),
    left: record.left ?? null,
    changedSince: record.since ?? [],
    cancelling: record.cancelling,
    ...(record.undoing && { undoing: true }),
    ...askingOf(record, steps),
    ...waiting,
    ...describeShutdown(record),
    ...(await readRebuildDetails(viewer.cluster, plan.subject, { ...record, ...waiting })),
    steps: toPlannedSteps(steps, ({ id }) => wayOf(record, heldOf(id))).map((step) => {
      const { startedAt, endedAt, upid, problem, words, unanswered, unneeded, outputs, ...held } = heldOf(step.id)
      // A failed step remains failed, even if it cannot be undone.
      const state = held.state === 'kept' && !held.proven ? 'failed' : held.state
      const found = toFound(outputs)
      const flags = { ...(unanswered && { unanswered }), ...(unneeded && { unneeded }) }
      return { ...step, state, startedAt, endedAt, upid, problem, words, found, ...flags }
    }),
    may: { ...may, cancel: may.cancel && hasMoreToCome(record) },
    ...(book && !book.batch && may.cancel && { cancels: effectOfCancelling(record, steps) }),
    log: await store.log(record.id),
    runs: await Promise.all(children.map((child) => toRunRow(child, store, viewer))),
    next: [...new Map(offers.map((offer) => [JSON.stringify([offer.runbook, offer.input]), offer])).values()].map(
      (next) => ({
        ...next,
        input: resolveInputRefs(next.input, (of) => heldOf(of).outputs),
      }),
    ),
  }
}

function askingOf(record: RunRecord, steps: readonly Step[]): Pick<RunReply, 'asks'> {
  const confirming = stepAwaitingConfirmation(record)
  const asks = steps.find(({ id }) => id === confirming?.id)?.confirmation
  return asks ? { asks: { says: asks.says, until: confirmationDeadline(asks, record) } } : {}
}

/**
 * Whether a run can still be cancelled. During its last step there is nothing left to cancel, unless the task can be
 * stopped.
 */
function hasMoreToCome(record: RunRecord): boolean {
  const book = findRunbook(record.runbook)
  if (record.state !== 'running' || !book || book.batch) return true
  const steps = book.steps(record.input, record.facts, outputLookupFor(record))
  const at = steps.findIndex(({ id }) => record.steps.find((step) => step.id === id)?.state === 'doing')
  return at < 0 || at < steps.length - 1 || steps[at]?.stopTask !== undefined
}

const toFound = (outputs: StepOutputs): RunStepView['found'] =>
  Object.fromEntries(
    Object.entries(outputs).filter((entry): entry is [string, string | number] => entry[1] !== undefined),
  )

/** Scripts written before `result.remainder` look for it among the next runs. */
function againOf({ state }: RunRecord, batch: BatchProgress | null): NextRun[] {
  const request = batch && state === 'partly' ? remainderOf(batch) : null
  if (!batch || !request || hasSecrets(request)) return []
  return [{ ...request, title: say('many.again', { count: batch.items.filter(canRepeat).length }) }]
}

/** Possible next actions, depending on the result. */
function nextOf(record: RunRecord, hasFailedAtOnce: boolean) {
  const book = findRunbook(record.runbook)
  const remarks = new Set(record.steps.flatMap((step) => step.problem?.key ?? []))
  if (record.state === 'needs-attention') return leftIn(record)
  const leftOpen = cancelledUpdateNotice(record)
  if (leftOpen) return book?.alternatives?.(record.input, record.facts, new Set([leftOpen.key]))
  if (record.state === 'succeeded') return book?.next?.(record.input, record.facts, remarks)
  const hasFailed =
    record.state === 'failed' || record.state === 'partly' || (record.state === 'undone' && record.problem !== null)
  const litter = (record.litter ?? []).map((volume): NextRun => ({
    runbook: 'storage-file-delete',
    input: volume,
    title: say('storage.remove', { file: volume.volid }),
  }))
  // A process that holds the lock file would block the alternatives too.
  const isLocked =
    remarks.has('engine.lock-file') || record.steps.some(({ problem }) => problem?.params?.['cause'] === 'guest-busy')
  const isSequence = (hasFailed || record.state === 'cancelled') && book?.batch?.(record.input, record.facts).isSequence
  // Then there is nothing to restore: a guest that has ignored its shutdown needs no start.
  if (isSequence && hasFailedAtOnce) return litter
  // A cancel also skips the last part of a sequence, which restores what the first has changed.
  const isCutShort = record.state === 'cancelled' && isSequence
  const otherwise =
    (hasFailed || isCutShort) && !isLocked ? book?.alternatives?.(record.input, record.facts, remarks) : []
  return [...litter, ...(otherwise ?? [])]
}

/** The run that reverts this one. It is not offered while this run may still write. */
function revertRunOf(record: RunRecord): NextRun[] {
  const isStill = hasRunEnded(record) || record.state === 'needs-attention'
  const back = findRunbook(record.runbook)?.revertRun?.(record.input, record.facts)
  // A user's command is not counted as a write.
  const hasBegun = record.steps.some((step) => mayHaveChanged(step) || step.state === 'done')
  return back && isStill && hasBegun ? [back] : []
}

/** The remains of a guest whose creation was interrupted: PVE keeps its lock, which blocks both a retry and the undo. */
function leftIn(record: RunRecord): NextRun[] {
  const steps = findRunbook(record.runbook)?.steps(record.input, record.facts, outputLookupFor(record)) ?? []
  return steps.flatMap(({ id, createsGuest: makes }) => {
    const held = record.steps.find((step) => step.id === id)
    const brokeOff = held && ['failed', 'undo-failed'].includes(held.state) && mayHaveChanged(held)
    if (!makes || !brokeOff) return []
    const { vmid, name } = makes
    return [{ runbook: 'guest-delete', input: { vmid, halfMade: true }, title: say('delete.left-over', { name }) }]
  })
}

/** A command is shown as planned, or as manual if SSH could not be used. */
const wayOf =
  ({ viaSsh }: RunRecord, { byHand }: StepRecord): ShellModeOf =>
  (node) =>
    viaSsh.includes(node) && !byHand ? 'ssh' : 'hand'
