import type { ApplicationRow, ApplicationService } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { type StatusIconName, UntrustedText, WithRunStrings } from '../../ui/index.ts'
import { type ApplicationLine, isUpdating, mayUpdate } from './groups.ts'
import { updateLink } from './links.ts'
import { guestNameOf, inline, listNames } from './names.ts'

export const stateMarks: Readonly<Record<(ApplicationRow | ApplicationService)['state'], StatusIconName>> = {
  running: 'run',
  starting: 'busy',
  stopped: 'stop',
  unknown: 'unknown',
  failing: 'warn',
  unhealthy: 'warn',
  restarting: 'warn',
  exited: 'warn',
}

/** In lists of several guests. It leads to the details. */
export function ApplicationName({ line: { name, guest, kind } }: { line: ApplicationLine }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <>
      <Link {...(kind === 'compose' ? paths.application(cluster, guest.id, name) : paths.guest(cluster, guest.id))}>
        <UntrustedText text={name} max={63} />
      </Link>{' '}
      {kind !== 'oci' && (
        <span className="text-xs font-normal text-ink-3">
          {t('applications:inGuest', { guest: guestNameOf(guest) })}
        </span>
      )}
    </>
  )
}

/** A tag is grey, because it does not say which version runs. */
export function Version({ of: { version, tag } }: { of: Pick<ApplicationRow, 'version' | 'tag'> }) {
  const text = version ?? tag
  return (
    text !== null && (
      <span className={version === null ? 'text-ink-3' : undefined}>
        <UntrustedText text={text} max={32} />
      </span>
    )
  )
}

/** Whether an update waits, or why Steward cannot tell or leaves it alone. `isLong` adds the tags or the reason. */
export function UpdateText({ row, isLong = false }: { row: ApplicationRow; isLong?: boolean }) {
  const t = useT()
  const { update, leftAlone, reason, newerTags, isHeldBack } = row
  if (isUpdating(row)) return t('guestUpdates:updating')
  if (update === 'available' && isHeldBack) return t('applications:heldBack')
  if (update === 'available')
    return isLong && newerTags.length > 0
      ? t('applications:newerFor', { tags: listNames(newerTags, t) })
      : t('applications:update-available')
  const short = leftAlone
    ? t(`applications:alone-${leftAlone}`)
    : t(isLong && update === 'pinned' ? 'applications:pinnedWhy' : `applications:update-${update}`)
  return (
    <span className="text-ink-3">
      {isLong && reason ? (
        <WithRunStrings fallback={short}>
          <Reason row={row} />
        </WithRunStrings>
      ) : (
        short
      )}
    </span>
  )
}

/** On a phone the version has no column, and shares the update's line. */
export const VersionAndUpdate = ({ row, isLong }: { row: ApplicationRow; isLong: boolean }) => (
  <>
    {(row.version ?? row.tag) !== null && (
      <span className="sm:hidden">
        <Version of={row} /> ·{' '}
      </span>
    )}
    <UpdateText row={row} isLong={isLong} />
  </>
)

function Reason({ row: { reason, update } }: { row: ApplicationRow }) {
  const t = useT()
  const text = reason && translateRunMessage(t, reason)
  return update === 'not-checked' ? t('guestUpdates:couldNotCheck', { reason: text ?? '' }) : text
}

export function UpdateLink({ line }: { line: ApplicationLine }) {
  const t = useT()
  const cluster = useClusterId()
  if (!mayUpdate(line)) return null
  return (
    <Link
      {...updateLink(cluster, line)}
      aria-label={t('applications:updateName', { name: inline(line.name) })}
      className="tap link-action"
    >
      {t('applications:update')}
    </Link>
  )
}
