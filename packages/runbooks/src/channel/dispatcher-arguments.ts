import { ShellCommand } from './commands.ts'

/**
 * The file whose flock serializes all operations on a guest (qemu-server: src/PVE/QemuConfig.pm; pve-container:
 * src/PVE/LXC/Config.pm).
 */
export const lockFileOf = (kind: 'qemu' | 'lxc', vmid: number): string =>
  kind === 'qemu' ? `/var/lock/qemu-server/lock-${vmid}.conf` : `/run/lock/lxc/pve-config-${vmid}.lock`

/**
 * The arguments that the dispatcher script on the node reads. By default they are also the command for a root shell.
 * Throws on an invalid argument, which would be a bug: all arguments come from a run's validated readings.
 */
export function dispatcherArguments(given: ShellCommand): readonly string[] {
  const command = ShellCommand.parse(given)
  switch (command.name) {
    case 'guest-unlock':
      return [command.kind === 'qemu' ? 'qm' : 'pct', 'unlock', String(command.vmid)]
    case 'container-unmount':
      return ['pct', 'unmount', String(command.vmid)]
    case 'lock-holders':
      return ['lock-holders', lockFileOf(command.kind, command.vmid)]
    case 'guest-config-move':
      return ['guest-config', 'move', command.kind, String(command.vmid), command.from, command.to]
    case 'path-types':
      return ['path-types', bytesOf(command.content)]
    case 'space-report':
      return ['space', command.of]
    case 'zfs-scrub':
      return ['zpool', 'scrub', command.pool]
    case 'zfs-damage':
      return ['zpool', 'status', '-v', command.pool]
    case 'zfs-datasets':
      return ['datasets', command.withSnapshots ? 'with-snapshots' : 'list', command.of]
    case 'container-trim':
      return ['pct', 'fstrim', String(command.vmid)]
    case 'thin-pool-grow':
      return ['thin-pool', `grow-${command.part}`, command.pool, String(command.mib)]
    case 'packages-clean':
      return ['apt-get', 'clean']
    case 'zfs-snapshots':
      return ['zfs', 'list', '-H', '-t', 'snapshot', '-o', 'name', '-s', 'creation', command.dataset]
    case 'service-state':
      return ['systemctl', 'is-active', command.service]
    case 'service-restart':
      return ['systemctl', 'restart', command.service]
    case 'service-log':
      return ['journalctl', '--no-pager', '-n', '50', '-u', command.service]
    case 'pvecm-status':
      return ['pvecm', 'status']
    case 'pvecm-nodes':
      return ['pvecm', 'nodes']
    case 'corosync-links':
      return ['corosync-cfgtool', '-n']
    case 'pvecm-expected':
      return ['pvecm', 'expected', String(command.votes)]
    case 'pvecm-delnode':
      return ['pvecm', 'delnode', command.node]
    case 'ha-maintenance':
      return ['ha-manager', 'crm-command', 'node-maintenance', command.on ? 'enable' : 'disable', command.node]
    case 'pvecm-updatecerts':
      return ['pvecm', 'updatecerts', ...(command.unmergeKnownHosts ? ['--unmerge-known-hosts'] : [])]
    case 'qdevice-setup':
      return ['pvecm', 'qdevice', 'setup', command.address]
    case 'qdevice-remove':
      return ['pvecm', 'qdevice', 'remove']
    case 'ghost-list':
      return ['node-folder', 'list', command.node]
    case 'ghost-remove':
      return ['node-folder', 'remove', command.node, command.digest]
    case 'ghost-keys':
      return ['node-keys', 'list', command.node]
    case 'ghost-keys-remove':
      return ['node-keys', 'remove', command.node]
    case 'corosync-read':
      return ['cat', command.local ? localCorosync : '/etc/pve/corosync.conf']
    case 'corosync-replace':
      return ['corosync-conf', 'replace', command.digest, bytesOf(command.content)]
    case 'corosync-replace-local':
      return ['corosync-conf', 'replace-local', command.digest, bytesOf(command.content)]
    case 'interfaces-read':
      return ['cat', '/etc/network/interfaces']
    case 'interfaces-append':
      return ['interfaces', 'append', command.digest, bytesOf(command.content)]
    case 'interfaces-hold':
      return ['interfaces', 'hold', command.digest, String(command.seconds)]
    case 'interfaces-keep':
      return ['interfaces', 'keep', command.digest]
    case 'interfaces-return':
      return ['interfaces', 'return', command.digest]
    case 'interfaces-held':
      return ['interfaces', 'held']
    case 'host-key':
      return ['ssh-keygen', '-lf', `/etc/ssh/ssh_host_${command.type}_key.pub`]
    case 'known-host-key':
      return ['ssh-keygen', '-lf', `/etc/pve/nodes/${command.node}/ssh_known_hosts`]
    case 'time-sources':
      return ['chronyc', '-n', 'tracking']
    case 'time-state':
      return ['timedatectl', 'show']
    case 'apt-sources':
      return ['apt-sources']
    case 'apt-sources-read':
      return ['apt-sources', 'read', command.file]
    case 'apt-sources-replace':
      return ['apt-sources', 'replace', command.file, command.digest, bytesOf(command.content)]
    case 'packages-preview':
      return ['packages', 'preview']
    case 'packages-upgrade':
      return ['packages', 'upgrade', wordOf(command.digest)]
    case 'packages-state':
      return ['packages', 'state']
    case 'guest-updates-enabled':
      return ['guest-updates', 'enabled']
    case 'guest-updates-count':
      return ['guest-updates', 'count', String(command.vmid)]
    case 'guest-updates-health':
      return ['guest-updates', 'health', String(command.vmid)]
    case 'guest-updates-start':
      return ['guest-updates', 'start', String(command.vmid), wordOf(command.id), wordOf(command.digest)]
    case 'guest-updates-state':
      return ['guest-updates', 'state', String(command.vmid), command.id]
    case 'guest-inspection-enabled':
      return ['guest-inspection', 'enabled']
    case 'guest-inspection-run':
      return ['guest-inspection', 'run', String(command.vmid), command.target ?? 'none']
    case 'guest-inspection-attachments':
      return ['guest-inspection', 'attachments', String(command.vmid)]
    case 'guest-tests-enabled':
      return ['guest-tests', 'enabled']
    case 'guest-tests-run':
      return ['guest-tests', 'run', String(command.vmid), String(command.uid), command.key]
    case 'guest-applications-enabled':
      return ['guest-applications', 'enabled']
    case 'guest-applications-list':
      return ['guest-applications', 'list', String(command.vmid)]
    case 'guest-applications-count':
      return ['guest-applications', 'count', String(command.vmid)]
    case 'guest-applications-health':
      return ['guest-applications', 'health', String(command.vmid), command.project]
    case 'guest-applications-start':
      return ['guest-applications', 'start', String(command.vmid), wordOf(command.id), command.project, command.action]
    case 'guest-applications-state':
      return ['guest-applications', 'state', String(command.vmid), command.id, command.action]
    case 'guest-applications-restart':
      return ['guest-applications', 'restart', String(command.vmid), command.project, command.service]
    case 'node-attachments':
      return ['attachments', bytesOf(command.content)]
    case 'snippet-read':
      return ['snippet', 'read', command.storage, command.file]
    case 'snippet-write':
      return ['snippet', 'write', command.storage, command.file, command.digest, bytesOf(command.content)]
    case 'snippet-remove':
      return ['snippet', 'remove', command.storage, command.file, command.digest]
    case 'temperatures':
    case 'node-files':
    case 'command-versions':
      return [command.name]
    case 'dispatcher-digest':
      return ['sha256sum', '/usr/local/sbin/steward-dispatch']
  }
}

/** Nothing is sent before an earlier step's output is known, and the dispatcher would refuse the question mark. */
const wordOf = (value: string | object) => (typeof value === 'string' ? value : '?')

export const localCorosync = '/etc/corosync/corosync.conf'
/** Escapes UTF-8 bytes, because that is how the text is sent. */
const bytesOf = (text: string) => String(encodeURIComponent(text).replaceAll(/%../g, '.').length)

/** The command's standard input when it is run over SSH, or null. */
export const commandInput = (command: ShellCommand): string | null => ('content' in command ? command.content : null)
