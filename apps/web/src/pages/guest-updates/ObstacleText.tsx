import type { GuestRow, GuestUpdateRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { StatusLabel } from '../../ui/index.ts'

const aboutSsh = /\.(?:no-ssh|old-dispatcher|not-enabled)$/

/** Why a guest's updates are not known, and where to go on. */
export function ObstacleText({ guest, row }: { guest: GuestRow; row: GuestUpdateRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { obstacle, isSupported, settings } = row
  const isOff = isSupported && settings !== null && guest.state !== 'running'
  const reason = isOff
    ? t('guestUpdates:notRunning')
    : obstacle
      ? translateRunMessage(t, obstacle)
      : t('guestUpdates:notCheckedYet')
  const wayOut = aboutSsh.test(obstacle?.key ?? '') ? (
    <Link {...paths.containerUpdateAccess(cluster)} data-apart className="relative z-1 link-action">
      {t('guestUpdates:sshLink')}
    </Link>
  ) : (
    !isSupported &&
    guest.webPage !== null && (
      <a href={guest.webPage} target="_blank" rel="noreferrer" className="relative z-1 link-action">
        {t('guestUpdates:openWebPage')}
      </a>
    )
  )
  if (!isSupported || !settings)
    return (
      <>
        <span className="me-1">{reason}</span> {wayOut}
      </>
    )
  return (
    <StatusLabel mark="unknown" wrap>
      <span>
        {obstacle || isOff ? t('guestUpdates:couldNotCheck', { reason }) : reason} {wayOut}
      </span>
    </StatusLabel>
  )
}
