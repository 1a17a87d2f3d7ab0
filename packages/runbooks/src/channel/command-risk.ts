import type { PveService, ShellCommand } from './commands.ts'

/** `risky`: can cost data or the cluster. Needs a typed confirmation, and a check right before it runs. */
export type ShellRisk = 'read' | 'write' | 'risky'

const whole = new Set<ShellCommand['name']>(['guest-unlock', 'container-unmount', 'pvecm-expected', 'container-trim'])
/** Whether the command is atomic, so that an error means that nothing was changed. */
export const isAtomicCommand = (command: ShellCommand): boolean => whole.has(command.name)

const risky = new Set<ShellCommand['name']>([
  'pvecm-expected',
  'pvecm-delnode',
  'qdevice-setup',
  'qdevice-remove',
  'ghost-remove',
  'guest-config-move',
  'corosync-replace',
  'corosync-replace-local',
  'interfaces-append',
  'packages-upgrade',
])
const writes = new Set<ShellCommand['name']>([
  'container-trim',
  'thin-pool-grow',
  'zfs-scrub',
  'packages-clean',
  'ha-maintenance',
  'ghost-keys-remove',
  'guest-unlock',
  'container-unmount',
  'service-restart',
  'pvecm-updatecerts',
  'interfaces-hold',
  'interfaces-keep',
  'interfaces-return',
  'apt-sources-replace',
  'guest-updates-start',
  'guest-applications-start',
  'guest-applications-restart',
  'snippet-write',
  'snippet-remove',
])
/** Without these services the cluster file system or the whole cluster stops, and HA may reset the node. */
const vital = new Set<PveService>(['corosync', 'pve-cluster'])

/** The damage that a mistake with this command can do. */
export function commandRisk(command: ShellCommand): ShellRisk {
  if (risky.has(command.name)) return 'risky'
  if (command.name === 'service-restart' && vital.has(command.service)) return 'risky'
  return writes.has(command.name) ? 'write' : 'read'
}
