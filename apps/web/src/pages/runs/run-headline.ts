import type { Freeze, RunReply, RunRow } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatDateTime, browserTimeZone } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import {
  changedSteps,
  currentStepIndex,
  hasChangedNothing,
  needsUser,
  stepNodeOf,
  translateRunMessage,
} from '../../runs/index.ts'
import { cleanText } from '../../ui/index.ts'

type Said = Pick<
  RunReply,
  | 'state'
  | 'pausedFor'
  | 'steps'
  | 'title'
  | 'problem'
  | 'left'
  | 'children'
  | 'user'
  | 'token'
  | 'planned'
  | 'runs'
  | 'returnsAt'
  | 'undoing'
>

/** The headline: the state of the run in one sentence. */
export function runHeadlineOf(run: Said, t: T, locale: Locale): string {
  const title = translateRunMessage(t, run.title)
  if (isShort(run)) return translateRunMessage(t, run.left)
  const step = run.steps[currentStepIndex(run)]
  switch (run.state) {
    case 'running':
      if (run.children) return waitingHead(run.runs, t) ?? doneOf(run.children, t)
      if (run.undoing) return t('run:headUndoing', { title })
      return t('run:headRunning', { step: translateRunMessage(t, step?.title ?? run.title) })
    case 'paused':
      if (run.pausedFor === 'person' && isUndoing(run)) return t('run:headUndoByHand')
      // After a sign-in, the child runs continue before the parent run is saved again.
      if (run.children && run.pausedFor === 'sign-in' && run.runs.some(({ state }) => state === 'running'))
        return doneOf(run.children, t)
      return run.planned && run.pausedFor === 'time'
        ? t('run:head-time', { time: formatDateTime(run.planned.from, locale) })
        : run.pausedFor === 'pve' && run.returnsAt !== undefined
          ? t('run:head-returns')
          : pausedHead(run, step ? stepNodeOf(step) : null, t)
    case 'needs-attention':
      return run.problem
        ? translateRunMessage(t, run.problem)
        : t('run:headAttention', { at: Math.max(1, currentStepIndex(run) + 1) })
    case 'succeeded':
      return t('run:headSucceeded', { title })
    case 'failed':
      return t('run:headFailed')
    case 'partly':
      return partlyHead(run, t)
    case 'cancelled':
      return run.children && run.problem
        ? t('run:headCancelledMany', { what: translateRunMessage(t, run.problem) })
        : t('run:headCancelled')
    case 'undone':
      return t('run:headUndone')
    case 'given-up':
      return t('run:headGivenUp')
  }
}

const doneOf = ({ ended, failed, total }: NonNullable<Said['children']>, t: T) =>
  [
    t('run:headMany', { done: ended - failed, total }),
    ...(failed > 0 ? [t('run:childrenFailed', { count: failed })] : []),
  ].join(t('comma'))

/** A manual step is in progress while it waits, but one that is being undone is not. */
const isUndoing = ({ children, steps }: Said): boolean => !children && steps.every(({ state }) => state !== 'doing')

/** If a child run needs a user, that is the headline of the whole run: the others continue by themselves. */
function waitingHead(childRuns: readonly RunRow[], t: T): string | null {
  const waiting = childRuns.filter(needsUser)
  const [first] = waiting
  if (!first) return null
  if (waiting.length > 1) return t('run:nowNeeds', { count: waiting.length })
  if (first.state === 'needs-attention')
    return first.told ? translateRunMessage(t, first.told) : t('run:nowNeeds', { count: 1 })
  return pausedHead(first, first.waitsOn, t)
}

/** The headline of a partly failed run. For a single failed child run, its reason says more than a count. */
function partlyHead({ children, runs, problem }: Said, t: T): string {
  const { failed = 0, total = 0 } = children ?? {}
  const outcome = total === 1 ? runs[0]?.told : null
  if (outcome) return translateRunMessage(t, outcome)
  return problem ? translateRunMessage(t, problem) : t('run:headPartly', { failed, total })
}

/** A guest that is gone or off is the headline; the reason is shown below it. */
const isShort = <Run extends Pick<Said, 'state' | 'left'>>(
  run: Run,
): run is Run & { left: NonNullable<Said['left']> } =>
  Boolean(run.left) && run.state !== 'running' && run.state !== 'paused' && run.state !== 'succeeded'

function pausedHead(run: Pick<RunRow, 'pausedFor' | 'user' | 'token'>, node: string | null, t: T): string {
  switch (run.pausedFor) {
    case 'person':
      return node === null ? t('run:head-by-hand') : t('run:head-person', { node })
    case 'confirmation':
      return t('run:head-confirmation')
    case 'sign-in':
      return run.token ? t('run:head-token', { token: run.token }) : t('run:head-sign-in', { user: run.user })
    case 'root-sign-in':
      return t('run:head-root-sign-in')
    case 'freeze':
      return t('run:head-freeze')
    case 'pve':
      return t('run:head-pve')
    case 'busy':
      return t('run:head-busy')
    case 'time':
    case null:
      return t('run:state-paused')
  }
}

/** The lines below the headline: what is known to have been changed so far. */
export function runSubtitlesOf(run: Said & Pick<RunReply, 'cancelling'>, t: T, locale: Locale): string[] {
  const { state, pausedFor, steps } = run
  const changed = changedSteps(steps).length
  const untouched = hasChangedNothing(steps)
  const leads: string[] = []
  if (state === 'running' && steps.length > 1) leads.push(...progressLeads(run, t))
  if (state === 'running' && run.children && run.children.total > 1 && run.runs.some(needsUser))
    leads.push(doneOf(run.children, t))
  if (run.planned && state === 'paused') {
    if (run.planned.until !== null)
      leads.push(t('run:leadWindow', { time: formatDateTime(run.planned.until, locale), zone: browserTimeZone() }))
    leads.push(t(run.pausedFor === 'sign-in' ? 'run:leadSignAgain' : 'run:leadPlanned', { user: run.user }))
    return leads
  }
  if (state === 'needs-attention' || state === 'paused') {
    if (changed > 0) leads.push(t('run:leadSent', { count: changed }))
    else if (untouched && run.children === null) leads.push(t('run:leadNothingSent'))
  }
  if ((state === 'cancelled' || state === 'given-up') && run.children === null) {
    if (changed > 0) leads.push(t('run:leadSentEnd', { count: changed }))
    else if (untouched) leads.push(t('run:leadNothingSent'))
  }
  const isInHead = state === 'cancelled' && run.children !== null
  const isBelow = state === 'failed' || state === 'cancelled' || state === 'undone' || isShort(run)
  if (isBelow && run.problem && !isInHead) leads.push(translateRunMessage(t, run.problem))
  if (pausedFor === 'pve' && !untouched) leads.push(t('run:leadAway'))
  if (run.cancelling && !run.undoing && state === 'running')
    leads.push(t(run.children ? 'run:leadCancellingMany' : 'run:leadCancelling'))
  return leads
}

/** What the current step or the one before it has found, and the current step's number. */
function progressLeads(run: Said, t: T): string[] {
  const at = Math.max(1, currentStepIndex(run) + 1)
  const latest = run.steps
    .slice(0, at)
    .filter(({ unneeded }) => !unneeded)
    .slice(-2)
  const found = latest.findLast(({ problem }) => problem)?.problem
  return [...(found ? [translateRunMessage(t, found)] : []), t('run:leadStep', { at, total: run.steps.length })]
}

/** The user who froze the cluster, the end of the freeze and the reason. */
export function describeFreeze(freeze: Freeze, t: T, locale: Locale): string {
  const reason = freeze.reason === '' ? t('run:noReason') : cleanText(freeze.reason, 200).plain
  const by = cleanText(freeze.by, 80).plain
  return freeze.until === null
    ? t('run:frozenOpen', { by, reason })
    : t('run:frozenUntil', { by, reason, time: formatDateTime(freeze.until, locale) })
}
