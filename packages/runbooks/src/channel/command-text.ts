import { zfsColumns } from '@steward/pve-format'
import { printCommand, receiptCommand, shellLine } from '../shell-words.ts'
import type { ShellCommand } from './commands.ts'
import { dispatcherArguments, localCorosync, lockFileOf } from './dispatcher-arguments.ts'
import { nodeFilePatterns } from './node-files.ts'

/** The command for a root shell of the node, as one line that can be typed into its terminal. */
export function commandText(command: ShellCommand): string {
  const words = dispatcherArguments(command)
  switch (command.name) {
    case 'lock-holders':
      return `lslocks | grep ${/[^/]+$/.exec(lockFileOf(command.kind, command.vmid))?.[0]}`
    case 'guest-config-move': {
      const [from, to] = [command.from, command.to].map((node) => configFile({ ...command, node }))
      return `test ! -e ${to} && mv ${from} ${to}`
    }
    case 'path-types':
      return shellLine(['stat', '-L', '-c', '%F', ...command.content.split('\n').filter(Boolean)])
    case 'ghost-list':
      return listing(command.node)
    case 'ghost-remove':
      return `test "$(${listing(command.node)} | sha256sum)" = '${command.digest}  -' && tar -C /etc/pve/nodes -cf /var/backups/steward-node-${command.node}.tar ${command.node} && rm -r /etc/pve/nodes/${command.node}`
    case 'ghost-keys':
      return `grep ' root@${command.node}$' ${clusterKeys}`
    case 'ghost-keys-remove':
      return `sed -i '/ root@${command.node}$/d' ${clusterKeys}`
    case 'corosync-replace':
      return rewrite({ file: '/etc/pve/corosync.conf', ...command })
    case 'corosync-replace-local':
      return rewrite({ file: localCorosync, ...command })
    case 'interfaces-append':
      return append({ file: '/etc/network/interfaces', ...command })
    case 'container-trim':
      return `${shellLine(words)} && ${receiptCommand(`trim-${command.vmid}`)}`
    case 'packages-clean':
      return `${shellLine(words)} && ${receiptCommand('clean')}`
    case 'thin-pool-grow':
      return `lvextend ${command.part === 'data' ? '--size' : '--poolmetadatasize'} ${command.mib}m ${command.pool}`
    case 'zfs-datasets':
      return `zfs list -Hpr -t filesystem,volume${command.withSnapshots ? ',snapshot' : ''} -s createtxg -o ${zfsColumns} ${command.of}`
    // These commands consist of several steps, so a user also runs them through the dispatcher script.
    case 'command-versions':
    case 'space-report':
    case 'interfaces-hold':
    case 'interfaces-keep':
    case 'interfaces-return':
    case 'interfaces-held':
    case 'guest-updates-enabled':
    case 'guest-updates-count':
    case 'guest-updates-health':
    case 'guest-updates-start':
    case 'guest-updates-state':
    case 'guest-inspection-enabled':
    case 'guest-inspection-run':
    case 'guest-inspection-attachments':
    case 'guest-tests-enabled':
    case 'guest-tests-run':
    case 'guest-applications-enabled':
    case 'guest-applications-list':
    case 'guest-applications-count':
    case 'guest-applications-health':
    case 'guest-applications-start':
    case 'guest-applications-state':
    case 'guest-applications-restart':
      return `SSH_ORIGINAL_COMMAND='${words.join(' ')}' /usr/local/sbin/steward-dispatch`
    case 'node-attachments':
      return `${printCommand(command.content)} | SSH_ORIGINAL_COMMAND='${words.join(' ')}' /usr/local/sbin/steward-dispatch`
    case 'apt-sources':
      return "grep -rs . /etc/apt --include='*.list' --include='*.sources'"
    case 'apt-sources-read':
      return `cat ${command.file}`
    case 'apt-sources-replace':
      return rewrite(command)
    case 'packages-preview':
      return "apt-get update && apt-get -s dist-upgrade | grep -E '^(Inst|Remv) '"
    case 'packages-upgrade':
      return 'apt-get dist-upgrade'
    case 'packages-state':
      return 'tail -n 40 /var/log/apt/term.log'
    case 'snippet-read':
      return `cat ${snippetPath(command)}`
    case 'snippet-write':
      return rewrite({ ...command, file: snippetPath(command) })
    case 'snippet-remove':
      return `rm ${snippetPath(command)}`
    case 'node-files':
      return `grep -s . ${nodeFilePatterns.join(' ')}`
    case 'temperatures':
      return 'grep -s . /sys/class/hwmon/*/name /sys/class/hwmon/*/temp*_label /sys/class/hwmon/*/temp*_input'
    default:
      return shellLine(words)
  }
}

const clusterKeys = '/etc/pve/priv/authorized_keys'
const listing = (node: string) => `find /etc/pve/nodes/${node} -type f -exec sha256sum '{}' + | LC_ALL=C sort`

const configFile = ({ kind, vmid, node }: { kind: 'qemu' | 'lxc'; vmid: number; node: string }) =>
  `/etc/pve/nodes/${node}/${kind === 'qemu' ? 'qemu-server' : 'lxc'}/${vmid}.conf`
const snippetPath = ({ storage, file }: { storage: string; file: string }) =>
  `"$(pvesm path ${storage}:snippets/${file})"`

type Write = { file: string; digest: string; content: string }
const unchanged = ({ file, digest }: Write) =>
  digest === 'none' ? `test ! -e ${file}` : `echo "${digest}  "${file} | sha256sum -c && cp ${file} ${file}.bak`

/**
 * pmxcfs accepts a file that is moved into place; a file that is written in place could be read half written (pve-docs:
 * pvecm.adoc).
 */
const rewrite = (write: Write) =>
  `${unchanged(write)} && ${printCommand(write.content)} > ${write.file}.new && mv ${write.file}.new ${write.file}`
const append = (write: Write) => `${unchanged(write)} && ${printCommand(write.content)} >> ${write.file}`
