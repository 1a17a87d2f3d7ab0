import type { RunCheck } from '@steward/contracts'
import type { ReactNode } from 'react'
import { formatApiError } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { cx, Loading, StatusLabel } from '../ui/index.ts'
import type { LivePlan } from './use-live-plan.ts'

type Props = { live: LivePlan; isPaused: boolean; renderChecks: (checks: readonly RunCheck[]) => ReactNode }

/** The checks of what is typed so far, or why there are none yet. */
export function LiveChecks({ live, isPaused, renderChecks }: Props) {
  const t = useT()
  const { plan, error, isOutdated, isComplete } = live
  return (
    <div className={cx('pt-3.5', isOutdated && 'grayscale')} aria-busy={isComplete && isOutdated}>
      {error ? (
        <StatusLabel mark="warn" tone="warn" wrap>
          {formatApiError(error, t)}
        </StatusLabel>
      ) : plan ? (
        renderChecks(plan.checks.filter(({ says }) => says.key !== 'check.quorum-ok'))
      ) : isComplete && !isPaused ? (
        <Loading rows={3} what={t('run:planReading')} />
      ) : (
        <p className="text-ink-3">{t('run:askResultLater')}</p>
      )}
    </div>
  )
}
