/** What Steward adds to a backup in PVE's list. */
export type BackupMarks = {
  /** A restore test has found the archive damaged. */
  failedRestoreTest?: true
  /** Another guest has its VMID now. */
  isOfFormerGuest?: true
}
