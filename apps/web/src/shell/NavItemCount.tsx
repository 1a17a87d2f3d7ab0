import { useNow } from '../api/index.ts'
import { openProblems, useFindings, useSummary } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import type { NavItemKey } from '../routes/index.ts'
import { useRunNeedsCurrentUser, useRuns } from '../runs/index.ts'
import { Badge, StatusIcon } from '../ui/index.ts'

/** The count badge of a navigation item, if it has one. */
export function NavItemCount({ place }: { place: NavItemKey }) {
  if (place === 'findings') return <ProblemCount />
  if (place === 'updates') return <UpdateCount />
  return place === 'history' || place === 'runs' ? <WaitingRuns /> : null
}

function Count({ count, text }: { count: number; text: string }) {
  return (
    <>
      <span aria-hidden="true">{count}</span>
      <span className="sr-only"> {text}</span>
    </>
  )
}

function ProblemCount() {
  const t = useT()
  const { grave, notices } = openProblems(useFindings().rows, useNow())
  if (grave.length > 0)
    return (
      <Badge kind={grave.some(({ severity }) => severity === 'critical') ? 'critical' : 'warn'}>
        <Count count={grave.length} text={t('shell:problemCount', { count: grave.length })} />
      </Badge>
    )
  if (notices.length === 0) return null
  return (
    <span className="inline-flex items-center gap-1.25 text-xs font-normal text-ink-3 max-lg:in-[[data-foot-bar]>a]:hidden">
      <StatusIcon name="notice" />
      <Count count={notices.length} text={t('shell:noticeCount', { count: notices.length })} />
    </span>
  )
}

function UpdateCount() {
  const t = useT()
  const { summary } = useSummary()
  const { packages = 0, applications = 0 } = summary?.guestUpdates ?? {}
  const count = (summary?.updates.packages ?? 0) + packages + applications
  if (count === 0) return null
  return (
    <span className="text-xs font-normal text-ink-3">
      <Count count={count} text={t('shell:updateCount', { count })} />
    </span>
  )
}

/** A run that waits for a decision must not go unnoticed. */
function WaitingRuns() {
  const t = useT()
  const count = useRuns().rows.filter(useRunNeedsCurrentUser()).length
  if (count === 0) return null
  return (
    <Badge kind="warn">
      <Count count={count} text={t('shell:runsNeed', { count })} />
    </Badge>
  )
}
