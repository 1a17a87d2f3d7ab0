/** What Steward adds to a backup in PVE's list. */
export type BackupMarks = {
  /** A restore test has found the archive damaged. */
  failedRestoreTest?: true
  /** Another guest has its VMID now. */
  isOfFormerGuest?: true
  /** It is still being written, or its Backup Server crashed before the end. */
  isUnfinished?: true
  /** The fingerprint of the key that it is encrypted with, if its storage does not have that key. */
  missingKey?: string
}
