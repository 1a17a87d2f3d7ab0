import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { GuestRowActions } from '../../actions/index.ts'
import { GuestAddress, GuestWebLink } from '../../addresses/index.ts'
import {
  useClusterId,
  useGuestState,
  useOverdueShutdown,
  useFindingsBySubject,
  isStuckShutdown,
} from '../../cluster/index.ts'
import { paths } from '../../routes/index.ts'
import { cx, StatusIcon, UntrustedText, toneTextClasses } from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'

/** State, name, and the web page or address of a guest that runs. */
export function GuestLine({ guest }: { guest: GuestRow }) {
  const cluster = useClusterId()
  const { mark, tone, word } = useGuestState(guest)
  const findings = useFindingsBySubject().guest(guest)
  const isOverdue = useOverdueShutdown(guest.id) !== null
  const isOff = mark === 'stop' || mark === 'off'
  return (
    <>
      <StatusIcon name={mark} />
      <Link
        {...paths.guest(cluster, guest.id)}
        className={cx('link-quiet max-w-3/5 flex-none truncate max-sm:py-2.5', isOff ? 'text-ink-3' : 'font-medium')}
      >
        <UntrustedText text={guest.name ?? guest.id} max={63} />
      </Link>
      {tone === 'plain' && <FindingMark rows={findings} />}
      <span className={cx('flex min-w-0 flex-1 justify-end text-xs', toneTextClasses[tone] || 'text-ink-3')}>
        {mark !== 'run' ? (
          <span className="truncate">
            <UntrustedText text={word} max={60} />
          </span>
        ) : guest.webPage === null ? (
          guest.address && <GuestAddress guest={guest} copy="never" />
        ) : (
          <GuestWebLink guest={guest} />
        )}
      </span>
      <span className="-me-1.5 flex min-w-6.5 flex-none max-sm:ms-2">
        <GuestRowActions guest={guest} menuOnly={!isOverdue && !findings.some(isStuckShutdown)} />
      </span>
    </>
  )
}
