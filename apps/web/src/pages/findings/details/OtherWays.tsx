import { type FindingRow, type GuestBackup, type GuestRow, ruleTraitsOf } from '@steward/contracts'
import { backupVerdict } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { apiQuery, pveQuery, useNow } from '../../../api/index.ts'
import { useCluster, useClusterId, useGuests } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { useOfferedRunbooks } from '../../../runs/index.ts'
import { CopyButton, WithHelpStrings } from '../../../ui/index.ts'
import { useRestoreLinks } from '../../backups/index.ts'
import { evidenceAsText } from '../evidence/evidence-export.ts'
import { reportedSettings } from '../evidence/report-settings.ts'

/** What is left if the cause is not known: a backup, and a report for a forum post. */
export function OtherWays({ row }: { row: FindingRow }) {
  const { kind, id } = row.subject
  const guest = useGuests().rows.find((finding) => kind === 'guest' && finding.id === id.split('/')[0])
  return (
    <WithHelpStrings rows={1}>{guest ? <ForGuest row={row} guest={guest} /> : <Report row={row} />}</WithHelpStrings>
  )
}

function ForGuest({ row, guest }: { row: FindingRow; guest: GuestRow }) {
  const cluster = useClusterId()
  const { node, kind, vmid } = guest
  const config = useQuery(pveQuery(cluster, 'guestConfig', { node, kind, vmid })).data?.data
  const enabled = useOfferedRunbooks().has('backup-restore') && ruleTraitsOf(row.rule).backupMayHelp === true
  const backups = useQuery({ ...apiQuery('listBackups', { params: { cluster, vmid: guest.id } }), enabled }).data?.rows
  const backup = backups?.find((candidate) => candidate.takenAt < row.since && backupVerdict(candidate).isGood)
  return (
    <>
      <Report row={row} settings={reportedSettings(config ?? {})} />
      {enabled && backup && <Restore backup={backup} guest={guest} />}
    </>
  )
}

function Restore({ backup, guest }: { backup: GuestBackup; guest: GuestRow }) {
  const { t, locale } = useLocale()
  const time = formatDateTime(backup.takenAt, locale, useNow())
  const { asNew } = useRestoreLinks(backup, guest)
  return (
    asNew && (
      <Way text={t('causes:useBackup', { time })} small={t('causes:asNewGuest')}>
        <Link {...asNew} className="tap link-action shrink-0">
          {t('causes:restore')}
        </Link>
      </Way>
    )
  )
}

function Report({ row, settings }: { row: FindingRow; settings?: readonly string[] }) {
  const t = useT()
  const version = useCluster().clusterStatus?.version ?? null
  return (
    <Way text={t('causes:askForHelp')} small={t(settings?.length ? 'causes:reportHasSettings' : 'causes:reportHas')}>
      <CopyButton
        link
        text={evidenceAsText(t, [row], { version, at: row.since, mask: true, settings: settings ?? [] })}
      />
    </Way>
  )
}

const Way = ({ text, small, children }: { text: string; small: string; children: ReactNode }) => (
  <div className="flex items-start justify-between gap-2 border-t border-line pt-2">
    <span>
      {text}
      <span className="block text-xs text-ink-3">{small}</span>
    </span>
    {children}
  </div>
)
