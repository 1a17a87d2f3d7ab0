import type { RunReply } from '@steward/contracts'
import {
  canUndoAnyStep,
  clusterStopOf,
  describeRun,
  findRunbook,
  hasChangesToUndo,
  hasRunEnded,
  isScheduled,
  permissionsForPlan,
  type Permission,
  type RunDescription,
  type RunEvent,
  type RunRecord,
} from '@steward/runbooks'
import { hasPrivilege, ownerOf, toRunActor, type Actor, type Viewer } from '../../users/access/actor.ts'
import { hasFormerGuest } from './former-guests.ts'
import { needsNewPlan } from './schedule/obstacles.ts'

/** The field of `RunReply.may` that allows each decision. */
const allowedBy = {
  confirm: 'confirm',
  cancel: 'cancel',
  retry: 'retry',
  undo: 'undo',
  'undo-anyway': 'undoAnyway',
  'give-up': 'giveUp',
  'take-over': 'takeOver',
  'start-now': 'startNow',
  'keep-time': 'keepTime',
} as const satisfies Record<string, keyof RunReply['may']>

/** A user's command for an existing run. */
export type Decision = keyof typeof allowedBy

export const mayDecide = (record: RunRecord, viewer: Viewer, decision: Decision): boolean =>
  decisionsFor(record, viewer)[allowedBy[decision]]

/** The engine's event for a decision; null for decisions that do not change a run. */
export function eventForDecision(decision: Decision, actor: Actor, at: number): RunEvent | null {
  switch (decision) {
    case 'confirm':
    case 'cancel':
    case 'retry':
    case 'undo':
      return { kind: decision }
    case 'undo-anyway':
      return { kind: 'undo', overwrite: true }
    case 'give-up':
      return { kind: 'give-up', at }
    case 'take-over':
      return { kind: 'take-over', user: actor.user, actor: toRunActor(actor) }
    case 'start-now':
    case 'keep-time':
      return null
  }
}

/**
 * The permissions needed to continue another user's run: those of its own writes. Batches, and runs that need root, are
 * left to administrators.
 */
export function permissionsToContinue(record: RunRecord): readonly Permission[] {
  const book = findRunbook(record.runbook)
  const all = book ? permissionsForPlan(book, record.input, record.facts) : []
  const needs = all.filter(({ cluster }) => cluster === undefined)
  return needs.length > 0 ? needs : [{ path: '/', privilege: 'Sys.Modify' }]
}

/**
 * In another cluster a run acts as the user who started it. A token that Steward has made for a job is deliberately
 * limited, so a user can only replace it for the clean-up after a cancel.
 */
const mayChangeActor = (record: RunRecord) =>
  Object.keys(record.elsewhere).length === 0 && (ownerOf(record) === record.user || record.cancelling)

/** The decisions that this user may make about the run now. */
export function decisionsFor(
  record: RunRecord,
  viewer: Viewer,
  description: RunDescription = describeRun(record),
): RunReply['may'] {
  const own = ownerOf(record) === viewer.user
  const over = hasRunEnded(record)
  const stuck = record.state === 'needs-attention'
  const able = own || (!over && permissionsToContinue(record).every((need) => hasPrivilege(viewer, need)))
  const ahead = isScheduled(record) && !over && !record.cancelling
  const mayStart = ahead && own && !needsNewPlan(record.problem)
  const { power } = description
  // From then on the run only brings things back, which a cancel would not stop.
  const isPastShutdown = power !== null && power.phase !== 'stopping'
  return {
    confirm: own && record.pausedFor === 'confirmation' && !record.cancelling,
    cancel: !over && !stuck && !record.cancelling && able && !isPastShutdown,
    // It would go on with the shutdown, although the guests run and HA is armed again.
    retry: stuck && own && !ahead && !record.since && !power?.isCutShort,
    undo:
      own &&
      (stuck
        ? hasChangesToUndo(record) && canUndoAnyStep(record)
        : description.isUndoable && !hasFormerGuest(record, viewer)),
    undoAnyway: own && stuck && Boolean(record.since),
    giveUp: stuck && able,
    takeOver:
      !over && record.user !== viewer.user && able && mayChangeActor(record) && (stuck || record.state === 'paused'),
    signInAsRoot: record.pausedFor === 'root-sign-in' && own,
    startNow: mayStart || (able && power?.phase === 'off' && Boolean(clusterStopOf(record)?.wakeable.length)),
    keepTime: mayStart && stuck,
  }
}
