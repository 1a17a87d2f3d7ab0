/** What Steward adds to a backup in PVE's list. */
export type BackupMarks = {
  /** A restore test has found the archive damaged. */
  failedRestoreTest?: true
  /** Another guest has its VMID now. */
  isOfFormerGuest?: true
}

/** The result of a verification is `verification` in PVE's lists, and `verified` in Steward's. */
type CheckedBackup = BackupMarks & {
  verified?: string | null
  verification?: { state?: string | undefined } | undefined
}

/** Whether a Backup Server's verification or a restore test has found the backup damaged. */
export const isDamagedBackup = ({ failedRestoreTest, verified, verification }: CheckedBackup): boolean =>
  failedRestoreTest === true || (verified ?? verification?.state) === 'failed'
