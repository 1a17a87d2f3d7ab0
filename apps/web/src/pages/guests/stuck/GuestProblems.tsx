import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useOverdueShutdown, useFindingsBySubject, useTasks } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'
import { WithHelpStrings } from '../../../ui/index.ts'
import { ObjectProblems } from '../../findings/index.ts'
import { StuckSection } from './StuckSection.tsx'

const odd = new Set<GuestRow['state']>(['io-error', 'internal-error', 'guest-panicked', 'prelaunch'])

/** The guest's problems, and the stuck diagnosis if something blocks it or the user has requested it. */
export function GuestProblems({ guest }: { guest: GuestRow }) {
  const isAsked = useUrlSearch().search.do === 'diagnose'
  const findings = useFindingsBySubject().guest(guest)
  const isOverdue = useOverdueShutdown(guest.id) !== null
  // A backup job's task names no guest.
  const isBusy = useTasks().rows.some(
    ({ state, subject, type, node }) =>
      state === 'running' &&
      !type.endsWith('proxy') &&
      (subject === guest.id || (type === 'vzdump' && node === guest.node && guest.lock === 'backup')),
  )
  const hasLock = guest.lock !== null && guest.lock !== 'suspended'
  const isHeld = guest.unknown === null && (hasLock || odd.has(guest.state)) && (!isBusy || findings.length > 0)
  return (
    <div className="pt-2.5 empty:hidden">
      {/* The head already says that the shutdown hangs, and has the button that ends it. */}
      <ObjectProblems rows={findings.filter(({ rule }) => rule !== 'shutdown-stuck')} />
      {isAsked || isHeld ? (
        <WithHelpStrings rows={3}>
          <StuckSection guest={guest} isLive={hasLock || isBusy || isHeld} />
        </WithHelpStrings>
      ) : (
        isOverdue && <AskWhy />
      )}
    </div>
  )
}

function AskWhy() {
  const t = useT()
  return (
    <p className="pb-2 text-sm">
      <Link to="." search={{ do: 'diagnose' }} className="link-action tap">
        {t('guestSettings:whyWaiting')}
      </Link>
    </p>
  )
}
