import type { BackupMarks } from '@steward/pve-format'
import type { Verdict } from './verdict.ts'

/** A backup with the catalog's marks, from Steward's lists (`verified`, `takenAt`) or PVE's (`verification`, `ctime`). */
type BackupFacts = BackupMarks & {
  verified?: string | null
  verification?: { state?: string | undefined } | undefined
  takenAt?: number | null
  ctime?: number | undefined
}

type BackupVerdict = Verdict<'damaged' | 'verified' | 'unverified', 'restore-test' | 'verification'> & {
  /** Whether it is of the guest that has its VMID now. */
  isOwn: boolean
  /** Whether it counts as a backup of that guest: its own, and not known to be damaged. */
  isGood: boolean
}

/** Whose a backup is, and whether it can be restored. `since` is when it was taken. */
export function backupVerdict(backup: BackupFacts): BackupVerdict {
  const verification = backup.verified ?? backup.verification?.state
  const reason = backup.failedRestoreTest ? 'restore-test' : verification === 'failed' ? 'verification' : null
  const isOwn = !backup.isOfFormerGuest
  return {
    state: reason ? 'damaged' : verification === 'ok' ? 'verified' : 'unverified',
    reason,
    since: backup.takenAt ?? backup.ctime ?? null,
    isOwn,
    isGood: isOwn && reason === null,
  }
}

export const isDamagedBackup = (backup: BackupFacts): boolean => backupVerdict(backup).state === 'damaged'
