import type { PausedFor, RunReply, RunStepView } from '@steward/contracts'
import { formatClock, formatDuration } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import {
  isRunFinished,
  progressStepVariants,
  alreadyQuotesPveMessage,
  translateRunMessage,
  stepDisplayState,
  StepItem,
  type StepDisplayState,
} from '../../runs/index.ts'
import { cx, type StatusIconName, UntrustedText, StatusLabel, type Tone } from '../../ui/index.ts'

const drawn = {
  waiting: { mark: 'stop', tone: 'plain' },
  doing: { mark: 'busy', tone: 'plain' },
  done: { mark: 'ok', tone: 'plain' },
  skipped: { mark: 'off', tone: 'plain' },
  failed: { mark: 'warn', tone: 'warn' },
  undone: { mark: 'off', tone: 'plain' },
  kept: { mark: 'notice', tone: 'notice' },
  'undo-failed': { mark: 'critical', tone: 'critical' },
  stopped: { mark: 'off', tone: 'plain' },
  cancelled: { mark: 'off', tone: 'plain' },
  unanswered: { mark: 'notice', tone: 'notice' },
  unneeded: { mark: 'off', tone: 'plain' },
  warning: { mark: 'notice', tone: 'notice' },
  'not-started': { mark: 'off', tone: 'plain' },
} as const satisfies Record<StepDisplayState, { mark: StatusIconName; tone: Tone }>

/** Each step with its state, and errors with both Steward's and PVE's message. */
export function RunSteps({ run, showsCommands }: { run: RunReply; showsCommands: boolean }) {
  const variants = progressStepVariants(run)
  return (
    <ol>
      {run.steps.map((step, index) => (
        <StepItem
          key={step.id}
          step={stillTrue(step, run)}
          number={index + 1}
          showsCommands={showsCommands}
          isCurrent={variants[index] === 'now'}
          aside={
            <StepState
              step={step}
              standing={stepDisplayState(step, run)}
              waitsFor={run.state === 'paused' ? run.pausedFor : null}
            />
          }
        >
          <Found step={step} />
          {/* The headline and the evidence already show why the run has stopped. */}
          {(showsCommands || step.state !== 'failed' || step.problem?.key !== run.problem?.key) && (
            <Problem step={step} />
          )}
        </StepItem>
      ))}
    </ol>
  )
}

/** Removes the planned details of a step that no longer apply. */
const stillTrue = ({ waitsSec, confirmWithinSec, ...step }: RunStepView, run: RunReply): RunStepView => ({
  ...step,
  ...(waitsSec !== undefined && !isRunFinished(run) && step.endedAt === null && { waitsSec }),
  ...(confirmWithinSec !== undefined && !isRunFinished(run) && step.endedAt === null && { confirmWithinSec }),
  ...(step.unneeded && { act: { kind: 'look' } }),
  undo: step.undo?.possible && !mayStillGoBack(run) ? null : step.undo,
})

/** A finished run no longer shows how to undo it, unless an undo is offered. */
const mayStillGoBack = (run: RunReply) => !isRunFinished(run) || run.may.undo

type StateProps = { step: RunStepView; standing: StepDisplayState; waitsFor: PausedFor | null }

function StepState({ step, standing, waitsFor }: StateProps) {
  const { t, locale } = useLocale()
  const { mark, tone } = drawn[standing]
  if (step.state === 'doing' && waitsFor !== null)
    return <StatusLabel mark="paused">{t(`run:paused-${waitsFor}`)}</StatusLabel>
  const time = step.endedAt === null ? null : formatClock(step.endedAt, true)
  return (
    <StatusLabel mark={mark} tone={tone}>
      {standing === 'done' && time !== null ? (
        <time>{time}</time>
      ) : standing === 'unanswered' ? (
        t('run:step-unanswered', { time: formatDuration((step.endedAt ?? 0) - (step.startedAt ?? 0), locale) })
      ) : (
        t(`run:step-${standing}`)
      )}
    </StatusLabel>
  )
}

function Found({ step: { found } }: { step: RunStepView }) {
  const t = useT()
  return Object.entries(found).map(([name, value]) => (
    <p key={name} className="mt-1 text-ink-2">
      {translateRunMessage(t, { key: `output.${name}` })}: <UntrustedText text={String(value)} max={200} mono />
    </p>
  ))
}

function Problem({ step: { problem, words, state, act } }: { step: RunStepView }) {
  const t = useT()
  // The answer of the update script in a guest is meant for Steward. The log below still has it.
  const pveMessage = state === 'done' && words?.startsWith('@steward ') ? null : words
  if (!problem && pveMessage === null) return null
  const isSaid = alreadyQuotesPveMessage({ problem, words: pveMessage })
  // A read-only step shows what it found, and a clone step shows how to sign in.
  const isResult = state === 'done' && (act.kind === 'look' || (problem?.key.startsWith('clone.sign-in') ?? false))
  return (
    <div className={cx('mt-3 grid gap-1 border-s-3 ps-3', isResult ? 'border-line-2' : 'border-warn-fill')}>
      {problem && <p>{translateRunMessage(t, problem)}</p>}
      {pveMessage !== null && pveMessage !== '' && !isSaid && (
        <p className="text-xs">
          <span className="text-ink-3">{t('run:pveSays')}: </span>
          <UntrustedText text={pveMessage} max={600} mono />
        </p>
      )}
    </div>
  )
}
