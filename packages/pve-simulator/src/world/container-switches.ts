/** What root can let Steward's key do inside containers: the node's field, its file, and the install script's words. */
export const containerSwitches = [
  { field: 'guestUpdates', file: '/etc/ssh/steward_guest_updates', option: 'guest-updates', label: 'updates' },
  {
    field: 'guestInspection',
    file: '/etc/ssh/steward_guest_inspection',
    option: 'guest-inspection',
    label: 'diagnosis',
  },
  { field: 'guestTests', file: '/etc/ssh/steward_guest_tests', option: 'guest-tests', label: 'access tests' },
  {
    field: 'guestApplications',
    file: '/etc/ssh/steward_guest_applications',
    option: 'guest-applications',
    label: 'applications',
  },
] as const
