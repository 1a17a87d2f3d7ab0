import type { GuestUpdateOutcome, GuestUpdateResult } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runLabel, translateRunMessage } from '../../runs/index.ts'
import { type StatusIconName, StatusLabel, type Tone } from '../../ui/index.ts'

const appearances: Readonly<Record<GuestUpdateOutcome, { mark: StatusIconName; tone: Tone }>> = {
  updated: { mark: 'ok', tone: 'plain' },
  'up-to-date': { mark: 'ok', tone: 'plain' },
  'updated-unchecked': { mark: 'unknown', tone: 'plain' },
  'held-back': { mark: 'notice', tone: 'plain' },
  'not-installed': { mark: 'off', tone: 'plain' },
  'install-failed': { mark: 'warn', tone: 'warn' },
  'check-failed': { mark: 'warn', tone: 'warn' },
  broken: { mark: 'critical', tone: 'critical' },
  'rolled-back': { mark: 'warn', tone: 'warn' },
}

/** Whether a result is still worth a line in the list of all guests. */
export const isNoteworthy = ({ outcome, isResolved }: GuestUpdateResult): boolean =>
  !isResolved && outcome !== 'updated' && outcome !== 'up-to-date'

export function ResultLabel({ result, isPast = false }: { result: GuestUpdateResult; isPast?: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const { outcome, says, run, isResolved } = result
  const { mark, tone } = outcome ? appearances[outcome] : ({ mark: 'busy', tone: 'plain' } as const)
  return (
    <StatusLabel mark={mark} tone={isPast || isResolved ? 'plain' : tone} wrap>
      <span>
        {says ? translateRunMessage(t, says) : t('guestUpdates:updating')}{' '}
        {isResolved && `${t('guestUpdates:resolved')} `}
        <Link {...paths.run(cluster, run)} data-apart className="relative z-1 link-action">
          {runLabel(run)}
        </Link>
      </span>
    </StatusLabel>
  )
}
