import { backupVerdict } from '@steward/verdicts'
import { type T, useT } from '../../messages/index.ts'
import { StatusLabel } from '../../ui/index.ts'

type Backup = Parameters<typeof backupVerdict>[0]

/** Why a backup cannot be restored; null if it can. */
export function backupFaultText(t: T, backup: Backup): string | null {
  const { fault, reason } = backupVerdict(backup)
  if (fault === 'damaged') return t(reason === 'restore-test' ? 'guest:backupFailedTest' : 'guest:backupBroken')
  return fault && t(fault === 'unfinished' ? 'guest:backupUnfinished' : 'guest:backupOtherKey')
}

export function BackupFaultLabel({ backup }: { backup: Backup }) {
  const text = backupFaultText(useT(), backup)
  const tone = backupVerdict(backup).fault === 'damaged' ? 'critical' : 'warn'
  return (
    text && (
      <StatusLabel mark={tone} tone={tone}>
        {text}
      </StatusLabel>
    )
  )
}
