import type { BackupMarks } from '@steward/pve-format'
import type { Verdict } from './verdict.ts'

/** A backup with the catalog's marks, from Steward's lists (`verified`, `takenAt`) or PVE's (`verification`, `ctime`). */
type BackupFacts = BackupMarks & {
  verified?: string | null
  verification?: { state?: string | undefined } | undefined
  takenAt?: number | null
  ctime?: number | undefined
}

/** Why a backup cannot be restored here. With `other-key` its data may well be intact. */
export type BackupFault = 'damaged' | 'unfinished' | 'other-key'

type BackupVerdict = Verdict<BackupFault | 'verified' | 'unverified', 'restore-test' | 'verification'> & {
  fault: BackupFault | null
  /** Whether it is of the guest that has its VMID now. */
  isOwn: boolean
  /** Whether it counts as a backup of that guest: its own, and without a known fault. */
  isGood: boolean
}

/** Whose a backup is, and whether it can be restored. `since` is when it was taken. */
export function backupVerdict(backup: BackupFacts): BackupVerdict {
  const verification = backup.verified ?? backup.verification?.state
  const reason = backup.failedRestoreTest ? 'restore-test' : verification === 'failed' ? 'verification' : null
  const isOwn = !backup.isOfFormerGuest
  const fault = backup.isUnfinished ? 'unfinished' : reason ? 'damaged' : backup.missingKey ? 'other-key' : null
  return {
    state: fault ?? (verification === 'ok' ? 'verified' : 'unverified'),
    reason,
    fault,
    since: backup.takenAt ?? backup.ctime ?? null,
    isOwn,
    isGood: isOwn && fault === null,
  }
}

export const isRestorable = (backup: BackupFacts): boolean => backupVerdict(backup).fault === null

export const isOnBackupServer = (volid: string): boolean => /^[^:]+:backup\/(?:vm|ct|host)\//.test(volid)
