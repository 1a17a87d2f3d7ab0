import * as z from 'zod'
import { guestReportMaxBytes } from '../guest-update/script/frame.ts'
import { printCommand, receiptCommand, shellLine } from '../shell-words.ts'
import { outputOrValue } from '../text.ts'
import { isSafeAptSources, isSafeCorosyncText, isSafeInterfacesText, isSafeSnippet } from './allowed-file-contents.ts'
import { pveServices } from './services.ts'

export type PveService = (typeof pveServices)[number]

const Kind = z.enum(['qemu', 'lxc'])
const Vmid = z.number().int().min(100).max(999_999_999)
const Service = z.enum(pveServices)
/** A node name as PVE accepts it (pve-common: src/PVE/JSONSchema.pm, pve-node). */
const NodeName = z.string().regex(/^[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/)
/** PVE accepts no host name for a QDevice (pve-cluster: src/PVE/CLI/pvecm.pm). */
const Address = z.union([z.ipv4(), z.ipv6()])
/** The SHA-256 digest of a file or a listing at the time it was read. */
const Digest = z.string().regex(/^[0-9a-f]{64}$/)
/** A file's digest, or `none` if the file does not exist yet. */
const DigestOrNone = z.union([Digest, z.literal('none')])
/** Names one installation of updates in a guest. */
const UpdateId = z.string().regex(/^[0-9a-f]{16}$/)
const CorosyncText = z.string().refine(isSafeCorosyncText, 'holds a line that has no place in corosync.conf here')
/** A storage id as PVE accepts it (pve-common: src/PVE/JSONSchema.pm, pve-storage-id). */
const StorageId = z.string().regex(/^[A-Za-z][A-Za-z0-9._-]{0,98}[A-Za-z0-9]$/)
/** Only Steward's own snippets are ever written, replaced or removed. */
const SnippetName = z.string().regex(/^steward-[A-Za-z0-9._-]{1,87}\.yaml$/)
/** The ZFS dataset of a guest's volume. */
const Dataset = z
  .string()
  .max(255)
  .regex(/^[A-Za-z][\w.:/-]*\/(?:vm|subvol)-[\w.-]+$/)
/** `vg/lv`. */
export const ThinPoolName = z.string().regex(/^\w[\w.-]{0,126}\/\w[\w.-]{0,126}$/)
/** Absolute paths, one per line. */
const PathList = z
  .string()
  .max(16_000)
  .regex(/^(?:\/\P{Cc}*\n)+$/u)
const AptFile = z
  .string()
  .max(150)
  .regex(/^\/etc\/apt\/sources\.list(\.d\/[A-Za-z0-9][A-Za-z0-9._-]*\.(list|sources))?$/)

/**
 * The allowlist of commands for a node's shell, with typed arguments. The dispatcher on the node has the same list and
 * checks every argument again.
 */
const Command = z.discriminatedUnion('name', [
  /**
   * `qm unlock` / `pct unlock`: removes the config lock, even if its owner is still running. Without a lock `qm` is silent and `pct`
   * fails; both fail while another process holds the guest's lock file (docs/dev/pve-behaviour.md §5.1).
   */
  z.object({ name: z.literal('guest-unlock'), kind: Kind, vmid: Vmid }),
  z.object({ name: z.literal('container-unmount'), vmid: Vmid }),
  /** The processes that hold the lock on the guest's lock file, without those that wait for it. */
  z.object({ name: z.literal('lock-holders'), kind: Kind, vmid: Vmid }),
  /**
   * Moves a guest's configuration into another node's directory, which assigns the guest to that node. Disks on local
   * storage stay behind. Refused while the former node is online.
   */
  z.object({ name: z.literal('guest-config-move'), kind: Kind, vmid: Vmid, from: NodeName, to: NodeName }),
  /**
   * The type of each path in `content`, one per line, for `parsePathTypes`. PVE's API cannot tell whether a path exists.
   */
  z.object({ name: z.literal('path-types'), content: PathList }),
  /** Lists one `dataset@snapshot` per line, the oldest first. PVE's API lists only its own snapshots. */
  z.object({ name: z.literal('zfs-snapshots'), dataset: Dataset }),
  /** Sizes that PVE's API lacks: of thin volumes, of ZFS datasets, or of some directories on the root disk. */
  z.object({ name: z.literal('space-report'), of: z.enum(['thin', 'zfs', 'root']) }),
  /** An unprivileged container may not trim its own file systems. Leaves a receipt. */
  z.object({ name: z.literal('container-trim'), vmid: Vmid }),
  /** `mib` is the new total size. Refused for anything but a thin pool. */
  z.object({
    name: z.literal('thin-pool-grow'),
    pool: ThinPoolName,
    part: z.enum(['data', 'metadata']),
    mib: z.number().int().min(1).max(9_999_999_999),
  }),
  /** Deletes APT's downloaded packages. Leaves a receipt. */
  z.object({ name: z.literal('packages-clean') }),
  z.object({ name: z.literal('service-state'), service: Service }),
  /** The last 50 lines of the service's journal. */
  z.object({ name: z.literal('service-log'), service: Service }),
  z.object({ name: z.literal('service-restart'), service: Service }),
  z.object({ name: z.literal('pvecm-status') }),
  z.object({ name: z.literal('pvecm-nodes') }),
  /** The state of each link to each member, as corosync on this node sees it. */
  z.object({ name: z.literal('corosync-links') }),
  /**
   * Lowers the expected votes until corosync restarts (corosync: man/votequorum.5). Only safe if the unreachable nodes
   * are known to be off.
   */
  z.object({ name: z.literal('pvecm-expected'), votes: z.number().int().min(1).max(99) }),
  /**
   * Removes a node from the cluster. PVE does not check whether that node is off (pve-cluster:
   * src/PVE/API2/ClusterConfig.pm).
   */
  z.object({ name: z.literal('pvecm-delnode'), node: NodeName }),
  /** Moves HA resources off a node and keeps them away, or lets them return; PVE's API has no call for it. */
  z.object({ name: z.literal('ha-maintenance'), node: NodeName, on: z.boolean() }),
  z.object({ name: z.literal('pvecm-updatecerts'), unmergeKnownHosts: z.boolean().optional() }),
  /**
   * Sets up a QDevice. Needs all nodes online and root's key on the external host, because it cannot prompt for a
   * password.
   */
  z.object({ name: z.literal('qdevice-setup'), address: Address }),
  z.object({ name: z.literal('qdevice-remove') }),
  /** Lists the files that a removed node left in /etc/pve/nodes; the last line is the digest of the list. */
  z.object({ name: z.literal('ghost-list'), node: NodeName }),
  /** Removes only the files that were listed; a copy stays in /var/backups of the node. */
  z.object({ name: z.literal('ghost-remove'), node: NodeName, digest: Digest }),
  /** SSH keys with which a removed node can still sign in to all others. */
  z.object({ name: z.literal('ghost-keys'), node: NodeName }),
  z.object({ name: z.literal('ghost-keys-remove'), node: NodeName }),
  /**
   * Prints corosync.conf. `local`: the file that corosync itself reads, which the cluster file system updates only with
   * quorum.
   */
  z.object({ name: z.literal('corosync-read'), local: z.boolean().optional() }),
  /**
   * Replaces the cluster's corosync.conf with one that has a higher config_version. `digest` is that of the file as it
   * was read. Needs quorum.
   */
  z.object({ name: z.literal('corosync-replace'), digest: Digest, content: CorosyncText }),
  /**
   * Writes corosync's own file on a node without quorum; corosync has to be restarted afterwards. The new text may be
   * based on any remaining copy, so that a broken file can be repaired, and its version is higher than all of them.
   */
  z.object({ name: z.literal('corosync-replace-local'), digest: DigestOrNone, content: CorosyncText }),
  z.object({ name: z.literal('interfaces-read') }),
  /**
   * Changes to /etc/network/interfaces take effect when the network is reloaded. Lines that run programs are refused.
   */
  z.object({
    name: z.literal('interfaces-append'),
    digest: Digest,
    content: z.string().refine(isSafeInterfacesText, 'holds a line that has no place in /etc/network/interfaces here'),
  }),
  /**
   * Saves the network's configuration files and starts a timer on the node that restores them, unless `interfaces-keep`
   * comes first. The timer needs neither a connection nor Steward, and starts again after a reboot. `digest` is that of
   * the current file.
   */
  z.object({ name: z.literal('interfaces-hold'), digest: Digest, seconds: z.number().int().min(30).max(600) }),
  /** Stops the rollback timer and removes the saved files. `digest` is that of the former file. */
  z.object({ name: z.literal('interfaces-keep'), digest: Digest }),
  /** Restores the former network files at once, as the rollback timer would. */
  z.object({ name: z.literal('interfaces-return'), digest: Digest }),
  /** The state of the network's rollback timer and the digest of the current file, for `parseNetworkRollbackState`. */
  z.object({ name: z.literal('interfaces-held') }),
  /** Fingerprint of the node's own SSH key. */
  z.object({ name: z.literal('host-key'), type: z.enum(['ed25519', 'rsa', 'ecdsa']) }),
  /** The key that the cluster has pinned for a node; the file exists since pve-cluster 8.0.6. */
  z.object({ name: z.literal('known-host-key'), node: NodeName }),
  z.object({ name: z.literal('time-sources') }),
  z.object({ name: z.literal('time-state') }),
  /** All lines of all APT sources and mirror lists. */
  z.object({ name: z.literal('apt-sources') }),
  z.object({ name: z.literal('apt-sources-read'), file: AptFile }),
  z
    .object({ name: z.literal('apt-sources-replace'), file: AptFile, digest: DigestOrNone, content: z.string() })
    .refine(
      ({ file, content }) => isSafeAptSources(file, content),
      'holds a line that has no place in a list of sources here',
    ),
  /** Refreshes the package lists and prints what an upgrade would do, for `parsePackagePreview`. */
  z.object({ name: z.literal('packages-preview') }),
  /**
   * Carries out exactly the upgrade with this digest, or nothing. It continues on the node without a connection;
   * `packages-state` reports the progress. Changed configuration files are kept. Refused if it would remove proxmox-ve.
   */
  z.object({ name: z.literal('packages-upgrade'), digest: outputOrValue('digest', Digest) }),
  /** The state of the last upgrade that Steward has started, for `parseUpgradeState`. */
  z.object({ name: z.literal('packages-state') }),
  /** Prints `yes` if root has enabled the next four commands on this node, and otherwise `no`. */
  z.object({ name: z.literal('guest-updates-enabled') }),
  /** Refreshes a running container's package lists and prints its updates, for `parseUpdateCount`. */
  z.object({ name: z.literal('guest-updates-count'), vmid: Vmid }),
  /** What works in a container, for `parseGuestHealth`. */
  z.object({ name: z.literal('guest-updates-health'), vmid: Vmid }),
  /** Starts to install exactly the updates with this digest, once for each ID. It continues without a connection. */
  z.object({
    name: z.literal('guest-updates-start'),
    vmid: Vmid,
    id: outputOrValue('mark', UpdateId),
    digest: outputOrValue('digest', Digest),
  }),
  /** The state of that installation, for `parseInstallState`. */
  z.object({ name: z.literal('guest-updates-state'), vmid: Vmid, id: UpdateId }),
  z.object({ name: z.literal('snippet-read'), storage: StorageId, file: SnippetName }),
  /** A cloud-init snippet, which PVE's API cannot write (pve-storage: src/PVE/API2/Storage/Status.pm, upload). */
  z.object({
    name: z.literal('snippet-write'),
    storage: StorageId,
    file: SnippetName,
    digest: DigestOrNone,
    content: z.string().refine(isSafeSnippet, 'is no text for cloud-init'),
  }),
  z.object({ name: z.literal('snippet-remove'), storage: StorageId, file: SnippetName, digest: Digest }),
  /** All sensors that the kernel knows, for `parseTemperatures`. */
  z.object({ name: z.literal('temperatures') }),
  /** The digest of the dispatcher on the node, to compare it with the one of this release. */
  z.object({ name: z.literal('dispatcher-digest') }),
])
export type ShellCommand = z.infer<typeof Command>

export const shellCommandNames: readonly ShellCommand['name'][] = Command.options.map(
  (option) => option.shape.name.value,
)

/** `risky`: can cost data or the cluster. Needs a typed confirmation, and a check right before it runs. */
export type ShellRisk = 'read' | 'write' | 'risky'

/**
 * The file whose flock serializes all operations on a guest (qemu-server: src/PVE/QemuConfig.pm; pve-container:
 * src/PVE/LXC/Config.pm).
 */
const lockFileOf = (kind: 'qemu' | 'lxc', vmid: number): string =>
  kind === 'qemu' ? `/var/lock/qemu-server/lock-${vmid}.conf` : `/run/lock/lxc/pve-config-${vmid}.lock`

/**
 * The arguments that the dispatcher script on the node reads. By default they are also the command for a root shell.
 * Throws on an invalid argument, which would be a bug: all arguments come from a run's validated readings.
 */
export function dispatcherArguments(given: ShellCommand): readonly string[] {
  const command = Command.parse(given)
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
    case 'snippet-read':
      return ['snippet', 'read', command.storage, command.file]
    case 'snippet-write':
      return ['snippet', 'write', command.storage, command.file, command.digest, bytesOf(command.content)]
    case 'snippet-remove':
      return ['snippet', 'remove', command.storage, command.file, command.digest]
    case 'temperatures':
      return ['temperatures']
    case 'dispatcher-digest':
      return ['sha256sum', '/usr/local/sbin/steward-dispatch']
  }
}

/** Nothing is sent before an earlier step's output is known, and the dispatcher would refuse the question mark. */
const wordOf = (value: string | object) => (typeof value === 'string' ? value : '?')

const clusterKeys = '/etc/pve/priv/authorized_keys'
const localCorosync = '/etc/corosync/corosync.conf'
/** Escapes UTF-8 bytes, because that is how the text is sent. */
const bytesOf = (text: string) => String(encodeURIComponent(text).replaceAll(/%../g, '.').length)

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
    // These commands consist of several steps, so a user also runs them through the dispatcher script.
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
      return `SSH_ORIGINAL_COMMAND='${words.join(' ')}' /usr/local/sbin/steward-dispatch`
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
    case 'temperatures':
      return 'grep -s . /sys/class/hwmon/*/name /sys/class/hwmon/*/temp*_label /sys/class/hwmon/*/temp*_input'
    default:
      return shellLine(words)
  }
}

/** The command's standard input when it is run over SSH, or null. */
export const commandInput = (command: ShellCommand): string | null => ('content' in command ? command.content : null)

const slow: Partial<Record<ShellCommand['name'], number>> = {
  'container-unmount': 80,
  'container-trim': 1820,
  'thin-pool-grow': 170,
  'service-restart': 140,
  'pvecm-delnode': 80,
  'pvecm-updatecerts': 80,
  'qdevice-setup': 200,
  'qdevice-remove': 200,
  'ghost-remove': 240,
  'packages-preview': 300,
  'packages-upgrade': 150,
  'guest-updates-count': 290,
}
/** How long to wait for the command's response, in seconds: longer than the dispatcher lets the command run. */
export const commandTimeoutSec = (command: ShellCommand): number => slow[command.name] ?? 90

/** The most output that the dispatcher passes on for the command. */
export const commandOutputBytes = (command: ShellCommand): number =>
  command.name.startsWith('guest-updates-') ? guestReportMaxBytes : 64 * 1024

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
  'snippet-write',
  'snippet-remove',
])
/** Without these services the cluster file system or the whole cluster stops, and HA may reset the node. */
const vital = new Set<PveService>(['corosync', 'pve-cluster'])

export const isPathList = (text: string): boolean => PathList.safeParse(text).success
export const isDataset = (text: string): boolean => Dataset.safeParse(text).success

/** The damage that a mistake with this command can do. */
export function commandRisk(command: ShellCommand): ShellRisk {
  if (risky.has(command.name)) return 'risky'
  if (command.name === 'service-restart' && vital.has(command.service)) return 'risky'
  return writes.has(command.name) ? 'write' : 'read'
}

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
