import type { GuestBackup, GuestRow } from '@steward/contracts'
import { backupVerdict } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, toApiError, useSeesOnlyOwnGuests, useNow, useSession } from '../../../api/index.ts'
import { ClusterFrame, SignInLink, useClusterId } from '../../../cluster/index.ts'
import { formatAge, formatClock, formatDay, formatSize } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { openFormDialog } from '../../../runs/index.ts'
import { Button, Disclosure, UntrustedText, WithRunStrings, Section, StatusLabel } from '../../../ui/index.ts'
import { SingleFilesLink } from '../../backup-files/index.ts'
import { BackupFaultLabel, BackupMenu, KeepButton, useRestoreLinks } from '../../backups/index.ts'
import { TestButton, TestedCell } from '../../restore-tests/index.ts'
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
    <Button
      size="small"
      icon="backup"
      onClick={() =>
        openFormDialog(cluster, { runbook: 'guest-backup', guest, main: ['storage'] }, t('actions:backup'))
      }
    >
      {t('actions:backup')}
    </Button>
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
        {rows.length > 0 && (
          <p className="flex flex-wrap items-center gap-x-4 gap-y-1 border-b border-line pb-2.5 text-sm">
            <span className="min-w-26 text-ink-3">{t('restoreTests:tested')}</span>
            <span className="flex-1">
              <TestedCell vmid={guest.vmid} />
            </span>
            <TestButton guest={guest} />
          </p>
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
  const { takenAt, storage, bytes, notes, isProtected, isEncrypted } = backup
  const about = [
    t('guest:snapAge', { age: formatAge(now - takenAt, locale) }),
    bytes !== null && formatSize(bytes),
    isProtected && t('guest:backupProtected'),
    isEncrypted && t('guest:backupEncrypted'),
    backupVerdict(backup).state === 'verified' && t('guest:backupVerified'),
  ].filter((phrase) => phrase !== false)
  return (
    <li className="flex flex-wrap items-baseline gap-x-4 border-t border-line py-2 first:border-t-0">
      <time className="min-w-26 font-medium tabular-nums">
        {formatDay(takenAt, locale, now)} {formatClock(takenAt)}
      </time>
      <span className="min-w-0 flex-1 text-ink-2">
        <UntrustedText text={storage} max={60} /> · {about.join(' · ')} <BackupFaultLabel backup={backup} />
        {/* Jobs write the guest's name into the notes. */}
        {notes.trim() !== '' && notes.trim() !== guest.name && (
          <span className="block text-xs text-ink-3">
            <UntrustedText text={notes} max={120} />
          </span>
        )}
      </span>
      <span className="flex flex-wrap items-center gap-x-4 max-sm:basis-full">
        <KeepButton backup={backup} variant="link" />
        <SingleFilesLink backup={backup} variant="link" />
        <WithRunStrings>
          <RestoreLinks backup={backup} guest={guest} />
        </WithRunStrings>
        <span className="ms-auto">
          <BackupMenu backup={backup} />
        </span>
      </span>
    </li>
  )
}

function RestoreLinks({ backup, guest }: { backup: GuestBackup; guest: GuestRow }) {
  const t = useT()
  const { asNew, inPlace } = useRestoreLinks(backup, guest)
  return (
    <>
      {asNew && (
        <Link {...asNew} className="link-action tap">
          {t('actions:restore-beside')}
        </Link>
      )}
      {inPlace && (
        <Link {...inPlace} className="link-action tap">
          {t('actions:restore-over')}
        </Link>
      )}
    </>
  )
}
