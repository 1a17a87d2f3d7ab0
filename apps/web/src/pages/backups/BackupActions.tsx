import type { GuestBackup, GuestRow } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { ButtonLink } from '../../ui/index.ts'
import { SingleFilesLink } from '../backup-files/index.ts'
import { TestButton } from '../restore-tests/index.ts'
import { BackupMenu } from './BackupMenu.tsx'
import { KeepButton } from './KeepButton.tsx'
import { useRestoreLinks } from './use-restore-links.ts'

/** What can be done with one backup. `guest` is null if it has been removed. */
export function BackupActions({ backup, guest }: { backup: GuestBackup; guest: GuestRow | null }) {
  const t = useT()
  const { asNew, inPlace } = useRestoreLinks(backup, guest)
  return (
    <div className="flex flex-wrap items-center gap-2 touch:gap-y-5">
      <SingleFilesLink backup={backup} variant="small" />
      {asNew && (
        <ButtonLink size="small" {...asNew}>
          {t(guest ? 'actions:restore-beside' : 'actions:restore')}
        </ButtonLink>
      )}
      {inPlace && (
        <ButtonLink size="small" {...inPlace}>
          {t('actions:restore-over')}
        </ButtonLink>
      )}
      {guest && backup.formerVmid === undefined && <TestButton guest={guest} volume={backup.volid} />}
      <KeepButton backup={backup} variant="small" />
      <span className="empty:hidden max-sm:absolute max-sm:end-0 max-sm:top-1">
        <BackupMenu backup={backup} />
      </span>
    </div>
  )
}
