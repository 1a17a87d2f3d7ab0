import type { RunReply } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { formatClock, formatDuration } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import {
  type ProgressStepVariant,
  progressStepVariants,
  translateRunMessage,
  stepDisplayState,
} from '../../runs/index.ts'
import { cx, Icon } from '../../ui/index.ts'

/** More steps than this are listed vertically. */
const stepsInRow = 9
const gradient = '@max-xl:[--to:180deg] @xl:[--to:90deg]'
/** The line from one step to the next: broken where the run is paused, half drawn at the current step. */
const ways: Record<ProgressStepVariant, string> = {
  done: 'bg-ink',
  now: `${gradient} bg-[linear-gradient(var(--to),var(--color-accent)_46%,var(--color-line-2)_46%)]`,
  stop: `${gradient} bg-[repeating-linear-gradient(var(--to),var(--color-line-2)_0_6px,transparent_6px_10px)]`,
  wait: 'bg-line-2',
}
const marks: Record<ProgressStepVariant, string> = {
  done: 'rounded-full border-ink bg-ink text-on-ink',
  now: 'rounded-full border-accent bg-ground',
  stop: 'rounded-md border-warn-fill bg-warn-fill font-semibold text-on-warn',
  wait: 'rounded-full border-line-2 bg-ground',
}

/** A run's progress as a line of steps. On a phone, or with many steps, it is vertical. */
export function RunProgressLine({ run }: { run: RunReply }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const variants = progressStepVariants(run)
  function noteOf(step: RunReply['steps'][number], variant: ProgressStepVariant): string {
    if (step.startedAt === null || variant === 'wait') return ''
    const until = step.endedAt ?? now
    if (variant === 'now') return t('run:stepSoFar', { time: formatDuration(until - step.startedAt, locale, true) })
    if (variant === 'stop' && run.pausedFor === 'pve') return t('run:paused-pve')
    if (variant === 'stop' && run.state === 'paused' && step.state !== 'failed')
      return t('run:stepWaiting', { time: formatClock(step.startedAt) })
    if (variant === 'stop') return t('run:stepStopped', { time: formatClock(step.endedAt ?? step.startedAt, true) })
    return formatDuration(until - step.startedAt, locale, true)
  }
  return (
    <div className={cx('@container', run.steps.length > stepsInRow && 'max-w-140')}>
      <ol className="grid pb-7 text-sm leading-[1.35] @xl:auto-cols-[minmax(0,1fr)] @xl:grid-flow-col">
        {run.steps.map((step, index) => {
          const variant = variants[index] ?? 'wait'
          return (
            <li
              key={step.id}
              className="relative @max-xl:min-h-touch @max-xl:ps-8.5 @max-xl:pb-4 @xl:pe-4 @xl:pt-7.5"
              aria-current={variant === 'now' ? 'step' : undefined}
            >
              {index < run.steps.length - 1 && (
                <span
                  className={cx(
                    'absolute @max-xl:inset-y-0 @max-xl:left-[9px] @max-xl:w-[3px] @xl:inset-x-0 @xl:top-[9px] @xl:h-[3px]',
                    ways[variant],
                  )}
                />
              )}
              <span
                className={cx(
                  'absolute top-0 left-0 grid size-5.25 place-items-center border-3 leading-none',
                  marks[variant],
                )}
              >
                {variant === 'done' && <Icon name="check" size={12} />}
                {variant === 'stop' && '!'}
                {variant === 'now' && <span className="size-1.75 rounded-full bg-accent" />}
              </span>
              <span
                className={cx('block text-balance wrap-anywhere', variant === 'wait' ? 'text-ink-2' : 'font-medium')}
              >
                {translateRunMessage(t, step.title)}
              </span>
              <span className="text-xs text-ink-3 tabular-nums">{noteOf(step, variant)}</span>
              <span className="sr-only">
                {t(`run:step-${stepDisplayState(step, run)}`, { time: noteOf(step, variant) })}
              </span>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
