import type { RunRow } from '@steward/contracts'
import {
  confirmationDeadline,
  findRunbook,
  hasRunEnded,
  isScheduled,
  say,
  stepsOfRun,
  type RunDescription,
  type RunRecord,
} from '@steward/runbooks'
import type { RunStore } from '../../data/store/tables/runs.ts'
import { descriptionOf, type RunSummary, type StoredRun } from '../../data/store/tables/stored-run.ts'
import { ownerOf, scopeOf, type Viewer } from '../../users/access/actor.ts'
import { countBatchStepsDone, isStepDone } from './batch/steps-done.ts'
import { isFormerGuest } from './former-guests.ts'
import { maskSecretsOf, mayReadSecrets } from './masking.ts'

export const readChildren = async (run: StoredRun, store: Pick<RunStore, 'childrenOf'>): Promise<StoredRun[]> =>
  findRunbook(run.record.runbook)?.batch ? store.childrenOf(run.record.id) : []

export function summaryOf(run: StoredRun, children: readonly StoredRun[]): RunSummary {
  const { record, plan } = run
  const row = toRow(run, children)
  const maskedRow = maskSecretsOf(record, row)
  const subjectGuest = plan.subject.kind === 'guest' ? record.guests?.[plan.subject.id] : undefined
  return { scope: scopeOf(run), row, ...(maskedRow !== row && { maskedRow }), ...(subjectGuest && { subjectGuest }) }
}

/** A run as shown in a list. */
export function rowFor(viewer: Viewer, { scope, row, maskedRow = row, subjectGuest }: RunSummary): RunRow {
  const { kind, id } = scope.subject
  const guests = subjectGuest ? { [id]: subjectGuest } : {}
  const shown = mayReadSecrets(viewer, scope) ? row : maskedRow
  const isReplaced = kind === 'guest' && isFormerGuest({ id: scope.id, guests }, id, viewer)
  return isReplaced ? { ...shown, isGuestReplaced: true } : shown
}

function toRow(run: StoredRun, childRuns: readonly StoredRun[]): RunRow {
  const { record, plan } = run
  const description = descriptionOf(run)
  const { batch, changes, power } = description
  const againAt =
    record.state === 'running' ? record.steps.find((step) => step.againAt !== undefined)?.againAt : undefined
  const children = batch && childRuns
  const over = childRuns.filter((child) => hasRunEnded(child.record))
  return {
    id: record.id,
    runbook: record.runbook,
    ...(changes.length > 0 && { changes }),
    subject: plan.subject,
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
    told:
      record.state === 'succeeded'
        ? (lastNeededStep(record)?.problem ?? null)
        : (record.left ?? problemOf(record, description)),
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
  const steps = stepsOfRun(record)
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
export const problemOf = (record: RunRecord, { cancelNotice }: RunDescription): RunRow['told'] =>
  record.since ? say('engine.changed-since') : (record.problem ?? cancelNotice)
