import type { GuestRow, GuestUpdateRow, TranslatableMessage } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { StatusLabel, UntrustedText } from '../../ui/index.ts'
import { type Checked, sshAccessLinks } from './daily-check.ts'

const aboutSsh = /\.(?:no-ssh|old-dispatcher|not-enabled)$/

type Props = {
  of: Checked
  guest: GuestRow
  obstacle: TranslatableMessage | null
  /** What the package manager printed. */
  output?: string | undefined
  isOn: boolean
  isSupported?: boolean
}

export const PackageObstacle = ({
  guest,
  row: { obstacle, output, settings, isSupported },
}: {
  guest: GuestRow
  row: GuestUpdateRow
}) => <ObstacleText of="guestUpdates" isOn={settings !== null} {...{ guest, obstacle, output, isSupported }} />

/** Why a guest's updates are not known, and where to go on. */
export function ObstacleText({ of, guest, obstacle, output, isOn, isSupported = true }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const isOff = isSupported && isOn && guest.state !== 'running'
  const reason = isOff
    ? t('guestUpdates:notRunning')
    : obstacle
      ? translateRunMessage(t, obstacle)
      : t('guestUpdates:notCheckedYet')
  const wayOut = aboutSsh.test(obstacle?.key ?? '') ? (
    <Link {...sshAccessLinks[of](cluster)} data-apart className="relative z-1 link-action">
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
  if (!isSupported || !isOn)
    return (
      <>
        <span className="me-1">{reason}</span> {wayOut}
      </>
    )
  return (
    <StatusLabel mark="unknown" wrap>
      <span>
        {obstacle || isOff ? t('guestUpdates:couldNotCheck', { reason }) : reason} {wayOut}
        {output && !isOff && (
          <span className="block text-xs text-ink-2">
            <UntrustedText text={output} max={400} mono />
          </span>
        )}
      </span>
    </StatusLabel>
  )
}
