import type { ContainerAccess } from '@steward/contracts'
import type { ShellCommand } from '@steward/runbooks'

type ContainerSwitch = {
  /** The dispatcher only enters containers while this file exists, and has no command that creates it. */
  file: string
  /** The install script's option, without dashes. */
  option: string
  label: string
  /** Prints `yes` or `no`. */
  query: ShellCommand
}

export const containerSwitches: Record<ContainerAccess, ContainerSwitch> = {
  updates: {
    file: '/etc/ssh/steward_guest_updates',
    option: 'guest-updates',
    label: 'updates inside containers',
    query: { name: 'guest-updates-enabled' },
  },
  inspection: {
    file: '/etc/ssh/steward_guest_inspection',
    option: 'guest-inspection',
    label: 'diagnosis inside containers',
    query: { name: 'guest-inspection-enabled' },
  },
  tests: {
    file: '/etc/ssh/steward_guest_tests',
    option: 'guest-tests',
    label: 'access tests inside containers',
    query: { name: 'guest-tests-enabled' },
  },
  applications: {
    file: '/etc/ssh/steward_guest_applications',
    option: 'guest-applications',
    label: 'applications inside containers',
    query: { name: 'guest-applications-enabled' },
  },
}

export const enableGuestUpdatesCommand = `touch ${containerSwitches.updates.file}`
export const disableGuestUpdatesCommand = `rm -f ${containerSwitches.updates.file}`
