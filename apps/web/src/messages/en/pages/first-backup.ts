export const firstBackup = {
  lead: 'From a storage to a backup that is proven to restore. You can leave this page and continue later.',
  choose: 'Choose',
  storage: 'Choose where backups go',
  storageWhy: 'Use a NAS, a Backup Server or at least a separate disk',
  storageLocal: '{{storage}} is on the node itself. Its backups may be lost together with the guests.',
  storageWaiting: 'No node reports {{storage}} as available yet',
  job: 'Schedule the backups',
  jobWhy: 'PVE runs the job by itself, also while Steward is off',
  jobDone: 'A job writes to {{storage}}, schedule {{schedule}}.',
  backup: 'Back up a first guest',
  test: 'Test the restore',
  testWhy:
    'Steward restores the backup as an isolated copy, starts it and removes it again. The guest itself is not touched.',
  backupWhy: 'This proves that PVE can write to the storage. The smallest guest is the quickest.',
  backupDone: 'Backup from {{time}} on {{storage}}',
  noGuests: 'No guest can reach this storage yet',
} as const
