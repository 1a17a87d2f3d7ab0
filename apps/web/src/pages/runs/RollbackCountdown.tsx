import type { RunReply } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Button, Section } from '../../ui/index.ts'
import { useRunDecision } from './Decisions.tsx'

/** The confirmation of a change that rolls back automatically: the seconds left, and the button that keeps it. */
export function RollbackCountdown({ run }: { run: RunReply }) {
  const t = useT()
  const now = useNow()
  const submit = useRunDecision(run)
  if (!run.asks) return null
  const left = Math.max(0, Math.ceil(run.asks.until - now))
  return (
    <Section label={t('run:confirmChange')} heavy>
      <div className="grid content-start gap-4">
        <p className="max-w-[64ch] zh:max-w-[38em]">{translateRunMessage(t, run.asks.says)}</p>
        <div className="flex flex-wrap items-center gap-4">
          {run.may.confirm && left > 0 && (
            <Button variant="primary" busy={submit.busy} onClick={() => submit.run('confirm')}>
              {t('run:confirmKeep')}
            </Button>
          )}
          <span role="timer" className="text-lg tabular-nums">
            {left > 0 ? t('run:confirmLeft', { count: left }) : t('run:confirmOver')}
          </span>
        </div>
        {!run.may.confirm && !run.cancelling && (
          <p className="text-sm text-ink-2">{t('run:confirmOnly', { user: run.user })}</p>
        )}
        <FormError error={submit.error} />
      </div>
    </Section>
  )
}
