import type { GuestBackup, GuestRow } from '@steward/contracts'
import { useClusterId, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink } from '../../ui/index.ts'
import { SingleFilesLink } from '../backup-files/index.ts'
import { TestButton } from '../restore-tests/index.ts'
import { BackupMenu } from './BackupMenu.tsx'

/** What can be done with one backup. `guest` is null if it has been removed. */
export function BackupActions({ backup, guest }: { backup: GuestBackup; guest: GuestRow | null }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const { volid: archive, storage, formerVmid } = backup
  // A shared backup is listed by any node; the copy belongs beside its original.
  const near = useStorages().rows.find(
    (row) => row.node === guest?.node && row.storage === storage && row.shared && row.state === 'available',
  )
  const from = near?.node ?? backup.node
  return (
    <div className="flex flex-wrap items-center gap-2 touch:gap-y-5">
      <SingleFilesLink backup={backup} variant="small" />
      {offered.has('backup-restore') && (
        <ButtonLink size="small" {...paths.askRun(cluster, { runbook: 'backup-restore', given: { archive, from } })}>
          {t(guest ? 'actions:restore-beside' : 'actions:restore')}
        </ButtonLink>
      )}
      {/* A guest is only replaced by a backup with its own VMID. */}
      {guest && !guest.template && formerVmid === undefined && offered.has('guest-restore') && (
        <ButtonLink
          size="small"
          {...paths.planRun(
            cluster,
            toPlanSearch({ runbook: 'guest-restore', input: { vmid: guest.vmid, archive, from, over: true } }),
          )}
        >
          {t('actions:restore-over')}
        </ButtonLink>
      )}
      {guest && formerVmid === undefined && <TestButton guest={guest} volume={archive} />}
      <BackupMenu backup={backup} />
    </div>
  )
}
