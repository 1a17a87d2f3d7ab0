import type { PlannedStep } from '@steward/contracts'
import type { ReactNode } from 'react'
import { formatDuration } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { CodeLine, UntrustedText } from '../ui/index.ts'
import { translateRunMessage, joinSentences } from './run-strings.ts'
import { StepCall } from './StepCall.tsx'

type Props = {
  step: PlannedStep
  number: number
  showsCommands: boolean
  isCurrent?: boolean
  aside?: ReactNode
  children?: ReactNode
}

/** One step: its title and new values, and on request its call and its undo. */
export function StepItem({ step, number, showsCommands, isCurrent = false, aside, children }: Props) {
  const t = useT()
  return (
    <li
      className="grid grid-cols-[1.75rem_minmax(0,1fr)] border-t border-line py-2 text-sm"
      aria-current={isCurrent ? 'step' : undefined}
    >
      <span className="text-ink-3 tabular-nums">{number}</span>
      <div className="min-w-0">
        <div className="flex flex-wrap items-baseline justify-between gap-x-4">
          <h3 className="wrap-anywhere">{translateRunMessage(t, step.title)}</h3>
          {aside}
        </div>
        <div className="max-w-224">
          {step.change.map(({ what, from, to }) => (
            <p key={what} className="wrap-anywhere text-ink-2">
              <UntrustedText text={what} max={80} mono />: <Value text={from} /> → <Value text={to} />
            </p>
          ))}
          {showsCommands && <StepDetails step={step} />}
          {/* Never folded: the user has to note these down before the node becomes unreachable. */}
          {step.wayBack && (
            <div className="mt-3">
              <p>{translateRunMessage(t, step.wayBack.says)}</p>
              {step.wayBack.commands.map((command) => (
                <CodeLine key={command} command={command} />
              ))}
            </div>
          )}
          {step.confirmWithinSec !== undefined && (
            <p className="text-xs text-ink-3">{t('run:stepConfirm', { seconds: step.confirmWithinSec })}</p>
          )}
          {children}
        </div>
      </div>
    </li>
  )
}

/** Stopping the guest reverses a start, so "Cannot be undone" would only alarm. */
const isStart = ({ undo }: PlannedStep): boolean => undo?.says.key === 'power.undo-start'

function StepDetails({ step }: { step: PlannedStep }) {
  const { t, locale } = useLocale()
  return (
    <>
      <StepCall act={step.act} />
      {step.waitsSec !== undefined && (
        <p className="mt-2 text-xs text-ink-3">{t('run:stepWaits', { time: formatDuration(step.waitsSec, locale) })}</p>
      )}
      {step.always && <p className="mt-2 text-xs text-ink-3">{t('run:stepAlways')}</p>}
      {step.undo !== null && !isStart(step) && (
        <p className="mt-2 text-xs text-ink-3">
          {step.undo.possible
            ? t(step.undo.onlyIfFailed ? 'run:undoFailed' : 'run:undoYes', {
                how: translateRunMessage(t, step.undo.says),
              })
            : joinSentences([t('run:undoNo'), translateRunMessage(t, step.undo.says)])}
        </p>
      )}
    </>
  )
}

function Value({ text }: { text: string | null }) {
  const t = useT()
  return text === null ? (
    <span className="text-ink-3">{t('run:nothing')}</span>
  ) : (
    <UntrustedText text={text} max={200} mono />
  )
}
