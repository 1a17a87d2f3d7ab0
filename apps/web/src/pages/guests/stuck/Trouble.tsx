import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useOverdueShutdown, useOwnFindings, useTasks } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { useAddress } from '../../../routes/index.ts'
import { HelpTexts } from '../../../ui/index.ts'
import { OwnProblems } from '../../findings/index.ts'
import { StuckSection } from './StuckSection.tsx'

const odd = new Set<GuestRow['state']>(['io-error', 'internal-error', 'guest-panicked', 'prelaunch'])

/** The guest's problems, and the stuck diagnosis if something blocks it or the user has requested it. */
export function Trouble({ guest }: { guest: GuestRow }) {
  const isAsked = useAddress().search.do === 'diagnose'
  const findings = useOwnFindings().guest(guest)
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
      <OwnProblems rows={findings.filter(({ rule }) => rule !== 'shutdown-stuck')} />
      {isAsked || isHeld ? (
        <HelpTexts rows={3}>
          <StuckSection guest={guest} isLive={hasLock || isBusy || isHeld} />
        </HelpTexts>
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
