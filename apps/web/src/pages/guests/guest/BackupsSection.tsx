import type { GuestBackup, GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, toApiError, useSeesOnlyOwnGuests, useNow, useSession } from '../../../api/index.ts'
import { ClusterFrame, SignInLink, useClusterId, useStorages } from '../../../cluster/index.ts'
import { formatAge, formatClock, formatDay, formatSize } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../../runs/index.ts'
import { ButtonLink, Disclosure, UntrustedText, WithRunStrings, Section, StatusLabel } from '../../../ui/index.ts'
import { SingleFilesLink } from '../../backup-files/index.ts'
import { BackupMenu } from '../../backups/index.ts'
import { useMayRun } from './use-guest.ts'

const shownAtFirst = 14

/** All visible backups of a guest, on any storage, with the two ways to restore them. */
export function BackupsSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const query = useQuery({ ...apiQuery('listBackups', { params: { cluster, vmid: guest.id } }), enabled: signedIn })
  const { rows = [], unread = [] } = query.data ?? {}
  const isHidden = hasOwnGuests || unread.includes('?')
  const source = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  const list = (backups: readonly GuestBackup[]) => (
    <ul className="text-sm">
      {backups.map((backup) => (
        <Backup key={`${backup.node} ${backup.volid}`} backup={backup} guest={guest} />
      ))}
    </ul>
  )
  const action = useMayRun()('guest-backup') && guest.unknown === null && (
    <ButtonLink size="small" icon="backup" {...paths.askRun(cluster, { runbook: 'guest-backup', vmid: guest.id })}>
      {t('actions:backup')}
    </ButtonLink>
  )
  if (!signedIn)
    return (
      <p className="pt-3 text-sm">
        <SignInLink />
      </p>
    )
  return (
    <Section label={t('guest:backups')} action={action}>
      <ClusterFrame source={source}>
        {rows.length === 0 && !(isHidden && unread.length > 0) && (
          <p className="text-sm text-ink-2">{t('guest:noBackups')}</p>
        )}
        {list(rows.slice(0, shownAtFirst))}
        {rows.length > shownAtFirst && (
          // Extra spacing, so that a finger aimed at the link above does not hit this one.
          <div className="touch:pt-4">
            <Disclosure summary={t('guest:backupsMore', { count: rows.length - shownAtFirst })}>
              {list(rows.slice(shownAtFirst))}
            </Disclosure>
          </div>
        )}
        {unread.length > 0 && (
          <p className="pt-2.5 text-sm">
            <StatusLabel mark="unknown" tone="unknown" wrap>
              {isHidden ? t('guest:backupsHidden') : t('guest:backupsUnread', { storages: unread.join(', ') })}
            </StatusLabel>
          </p>
        )}
      </ClusterFrame>
    </Section>
  )
}

function Backup({ backup, guest }: { backup: GuestBackup; guest: GuestRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { takenAt, storage, bytes, notes, isProtected, isEncrypted, verified } = backup
  const about = [
    t('guest:snapAge', { age: formatAge(now - takenAt, locale) }),
    bytes !== null && formatSize(bytes),
    isProtected && t('guest:backupProtected'),
    isEncrypted && t('guest:backupEncrypted'),
    verified === 'ok' && t('guest:backupVerified'),
  ].filter((phrase) => phrase !== false)
  return (
    <li className="flex flex-wrap items-baseline gap-x-4 border-t border-line py-2 first:border-t-0">
      <time className="min-w-26 font-medium tabular-nums">
        {formatDay(takenAt, locale, now)} {formatClock(takenAt)}
      </time>
      <span className="min-w-0 flex-1 text-ink-2">
        <UntrustedText text={storage} max={60} /> · {about.join(' · ')}{' '}
        {verified !== null && verified !== 'ok' && (
          <StatusLabel mark="critical" tone="critical">
            {t('guest:backupBroken')}
          </StatusLabel>
        )}
        {notes !== '' && (
          <span className="block text-xs text-ink-3">
            <UntrustedText text={notes} max={120} />
          </span>
        )}
      </span>
      <SingleFilesLink backup={backup} variant="link" />
      <WithRunStrings>
        <Ways backup={backup} guest={guest} />
      </WithRunStrings>
      <span className="self-center">
        <BackupMenu backup={backup} />
      </span>
    </li>
  )
}

/** The restore options: as a copy, which loses nothing, or in place of the guest. */
function Ways({ backup: { volid, node, storage, formerVmid }, guest }: { backup: GuestBackup; guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  // A shared backup is listed by any node; the copy belongs beside its original.
  const isNear = useStorages().rows.some(
    (row) => row.node === guest.node && row.storage === storage && row.state === 'available',
  )
  const from = isNear ? guest.node : node
  if (!useOfferedRunbooks().has('guest-restore')) return null
  const over = toPlanSearch({ runbook: 'guest-restore', input: { vmid: guest.vmid, archive: volid, from, over: true } })
  return (
    <span className="flex flex-wrap gap-x-3 max-sm:basis-full">
      <Link
        {...paths.askRun(cluster, { runbook: 'backup-restore', given: { archive: volid, from } })}
        className="link-action tap"
      >
        {t('actions:restore-beside')}
      </Link>
      {/* A guest is only replaced by a backup with its own VMID. */}
      {!guest.template && formerVmid === undefined && (
        <Link {...paths.planRun(cluster, over)} className="link-action tap">
          {t('actions:restore-over')}
        </Link>
      )}
    </span>
  )
}
