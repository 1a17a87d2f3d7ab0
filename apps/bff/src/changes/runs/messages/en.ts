/** What a schedule does, and to which guests. */
export const scheduleNames = {
  start: 'Start',
  shutdown: 'Shutdown',
  reboot: 'Reboot',
  snapshot: 'Snapshot',
  'restore-test': 'Restore test',
  'node-updates': 'Update',
  'guest-updates': 'Update',
  'application-updates': 'Application update',
  'guest-update-check': 'Update check',
  'all-guests': 'all guests',
} as const
