import type { PlannedStep } from '@steward/contracts'
import type { ReactNode } from 'react'
import { formatDuration } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { CodeLine, UntrustedText, Step, type StepVariant } from '../ui/index.ts'
import { translateRunMessage, joinSentences } from './run-strings.ts'
import { StepCall } from './StepCall.tsx'

type Props = { step: PlannedStep; number: number; variant?: StepVariant; aside?: ReactNode; children?: ReactNode }

/** One step: its title, call and changes, and whether it can be undone. */
export function StepItem({ step, children, ...place }: Props) {
  const { t, locale } = useLocale()
  return (
    <Step title={translateRunMessage(t, step.title)} {...place}>
      {step.change.map(({ what, from, to }) => (
        <p key={what} className="wrap-anywhere text-ink-2">
          <UntrustedText text={what} max={80} mono />: <Value text={from} /> → <Value text={to} />
        </p>
      ))}
      <StepCall act={step.act} />
      {step.wayBack && (
        <div className="mt-3">
          <p>{translateRunMessage(t, step.wayBack.says)}</p>
          {step.wayBack.commands.map((command) => (
            <CodeLine key={command} command={command} />
          ))}
        </div>
      )}
      {step.waitsSec !== undefined && (
        <p className="mt-2 text-xs text-ink-3">{t('run:stepWaits', { time: formatDuration(step.waitsSec, locale) })}</p>
      )}
      {step.confirmWithinSec !== undefined && (
        <p className="mt-2 text-xs text-ink-3">{t('run:stepConfirm', { seconds: step.confirmWithinSec })}</p>
      )}
      {step.always && <p className="mt-2 text-xs text-ink-3">{t('run:stepAlways')}</p>}
      {step.undo !== null && (
        <p className="mt-2 text-xs text-ink-3">
          {step.undo.possible
            ? t(step.undo.onlyIfFailed ? 'run:undoFailed' : 'run:undoYes', {
                how: translateRunMessage(t, step.undo.says),
              })
            : joinSentences([t('run:undoNo'), translateRunMessage(t, step.undo.says)])}
        </p>
      )}
      {children}
    </Step>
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
