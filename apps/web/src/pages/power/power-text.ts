import type { RunReply, ShutdownProgress, ShutdownSummary } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { serverNow } from '../../api/index.ts'
import { formatDuration } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { joinSentences, translateRunMessage } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { joinNames, scopeOf } from './stage-texts.ts'

type Run = Pick<RunReply, 'state' | 'pausedFor' | 'problem' | 'steps' | 'power' | 'shutdown' | 'may'>
type Text = { head: string; leads: string[] }

/** The headline of a shutdown of everything; null where the usual one of a run says enough. */
export function powerTextOf(run: Run, t: T, locale: Locale): Text | null {
  const { power, shutdown, state } = run
  if (!power || !shutdown) return null
  const name = sanitizeInlineName(shutdown.name)
  const reason = run.problem ? [translateRunMessage(t, run.problem)] : []
  if (state === 'succeeded')
    return { head: t('power:back', scopeOf(shutdown, t)), leads: [...offFor(power, t, locale), ...forcedOf(run, t)] }
  if (state === 'needs-attention')
    return { head: t('power:notAllBack', { name }), leads: [...failuresOf(run, t), ...forcedOf(run, t)] }
  if (state === 'cancelled' || state === 'failed')
    return run.steps.some((step) => step.always && step.state === 'done')
      ? { head: t(`power:ended-${state}`), leads: [...reason, t('power:endedLead')] }
      : null
  if (state !== 'running' && state !== 'paused') return null
  if (power.phase === 'off')
    return {
      head: t('power:off', { name }),
      leads: [...(isJustOff(power) ? [t('power:lights')] : []), wayBackOf(run, shutdown, t)],
    }
  if (power.phase === 'starting')
    return {
      head: t(power.isCutShort ? 'power:turning' : 'power:starting', { name }),
      leads: [...reason, ...(run.pausedFor === 'sign-in' ? [t('power:signIn')] : currentOf(run, t))],
    }
  const { ownNode } = shutdown
  const isOwnTurn = run.steps.some((step) => step.id === `shutdown-${ownNode}` && step.state !== 'waiting')
  return ownNode !== null && isOwnTurn
    ? {
        head: t('power:ownTurn', { node: ownNode }),
        leads: [joinSentences([t('power:lights'), wayBackOf(run, shutdown, t)])],
      }
    : { head: t('power:stopping', { name }), leads: currentOf(run, t) }
}

/** A node stops answering some time before its disks are unmounted. */
const isJustOff = ({ offSince }: ShutdownProgress): boolean => offSince !== null && serverNow() - offSince < 300

const offFor = ({ offSince, backAt }: ShutdownProgress, t: T, locale: Locale): string[] =>
  offSince === null || backAt === null
    ? []
    : [t('power:offFor', { time: formatDuration(backAt - offSince, locale, true) })]

/** What the current step waits for, or else what it does. */
function currentOf({ steps }: Run, t: T): string[] {
  const step = steps.findLast(({ state, endedAt }) => state === 'doing' && endedAt === null)
  return step ? [translateRunMessage(t, step.problem ?? step.title)] : []
}

/** The guests that went off without a shutdown, as the steps that waited for them have noted. */
function forcedOf({ shutdown, steps }: Run, t: T): string[] {
  const ids = shutdown?.stops.flatMap((stage) => (stage.kind === 'guests' ? stage.steps : [])) ?? []
  return steps.flatMap(({ id, state, problem }) =>
    problem && state === 'done' && ids.includes(id) ? translateRunMessage(t, problem) : [],
  )
}

/** A later check repeats the names of an earlier failure, so each sentence is only said once. */
function failuresOf({ problem, steps }: Run, t: T): string[] {
  const problems = [problem, ...steps.map((step) => (step.state === 'failed' ? step.problem : null))]
  return [...new Set(problems.flatMap((says) => (says ? translateRunMessage(t, says) : [])))]
}

function wayBackOf({ may, pausedFor }: Run, summary: ShutdownSummary, t: T): string {
  const { nodes, wakeable, outsideStorages } = summary
  const wakes = may.startNow && pausedFor !== 'sign-in'
  const byHand = wakes ? nodes.filter((node) => !wakeable.includes(node)) : nodes
  return joinSentences([
    ...(outsideStorages.length > 0 ? [t('power:storageFirst', { names: joinNames(outsideStorages) })] : []),
    ...(wakes ? [t('power:wakes', { count: wakeable.length })] : []),
    ...(byHand.length > 0 ? [t('power:byHand', { names: joinNames(byHand) })] : []),
    t(pausedFor === 'sign-in' ? 'power:thenSignIn' : 'power:thenStarts'),
  ])
}
