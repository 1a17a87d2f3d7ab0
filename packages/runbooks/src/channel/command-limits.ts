import type { ShellCommand } from './commands.ts'

/** The most that the script prints, and that the dispatcher passes on. */
export const guestReportMaxBytes = 512 * 1024

const slow: Partial<Record<ShellCommand['name'], number>> = {
  'container-unmount': 80,
  'container-trim': 1820,
  'thin-pool-grow': 170,
  'zfs-scrub': 140,
  'service-restart': 140,
  'pvecm-delnode': 80,
  'pvecm-updatecerts': 80,
  'qdevice-setup': 200,
  'qdevice-remove': 200,
  'ghost-remove': 240,
  'packages-preview': 300,
  'packages-upgrade': 150,
  'guest-updates-count': 290,
  'guest-applications-list': 150,
  'guest-applications-count': 290,
  'guest-applications-restart': 150,
}
/** How long to wait for the command's response, in seconds: longer than the dispatcher lets the command run. */
export const commandTimeoutSec = (command: ShellCommand): number => slow[command.name] ?? 90

/** The most output that the dispatcher passes on for the command. */
export const commandOutputBytes = (command: ShellCommand): number =>
  command.name === 'zfs-datasets'
    ? 4 * 1024 ** 2
    : /^guest-(?:updates|inspection|tests|applications)-|^node-attachments$/.test(command.name)
      ? guestReportMaxBytes
      : 64 * 1024
