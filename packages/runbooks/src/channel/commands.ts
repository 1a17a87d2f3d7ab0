import { applicationNamePattern, composeServicePattern } from '@steward/contracts'
import * as z from 'zod'
import { outputOrValue } from '../text.ts'
import { isSafeAptSources, isSafeCorosyncText, isSafeInterfacesText, isSafeSnippet } from './allowed-file-contents.ts'
import { pveServices } from './services.ts'

export type PveService = (typeof pveServices)[number]

const Kind = z.enum(['qemu', 'lxc'])
const Vmid = z.number().int().min(100).max(999_999_999)
const HostAndPort = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9.-]{0,252}:[1-9]\d{0,4}$/)
  .refine((target) => Number(target.split(':')[1]) <= 65_535)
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
const ComposeProject = z.string().regex(applicationNamePattern)
const ComposeService = z.string().regex(composeServicePattern)
const ApplicationAction = z.enum(['pull', 'up', 'revert', 'clean'])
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
export const ZfsPoolName = z.string().regex(/^[A-Za-z][\w.:-]{0,99}$/)
/** A pool, or any dataset in it. */
const ZfsName = z
  .string()
  .max(255)
  .regex(/^(?!.*\/\.\.)[A-Za-z][\w.:/-]*$/)
/** `vg/lv`. */
export const ThinPoolName = z.string().regex(/^\w[\w.-]{0,126}\/\w[\w.-]{0,126}$/)
/** Absolute paths, one per line. */
const PathList = z
  .string()
  .max(16_000)
  .regex(/^(?:\/\P{Cc}*\n)+$/u)
/** The same, each also as `list:PATH` for its subdirectories, `real:PATH` without its links, or `VMID:PATH` for a container's view. */
const AttachmentQueries = z
  .string()
  .max(60_000)
  .regex(/^(?:(?:list:|real:|[1-9]\d{2,8}:)?\/\P{Cc}*\n)+$/u)
export const isAttachmentQuery = (query: string): boolean =>
  AttachmentQueries.safeParse(`${query}\n`).success && !query.includes('\n')
/** `entry0` is the first `lxc.mount.entry`. */
const AttachmentKey = z.string().regex(/^(?:mp|dev|entry)(?:0|[1-9]\d{0,2})$/)
const AptFile = z
  .string()
  .max(150)
  .regex(/^\/etc\/apt\/sources\.list(\.d\/[A-Za-z0-9][A-Za-z0-9._-]*\.(list|sources))?$/)

/**
 * The allowlist of commands for a node's shell, with typed arguments. The dispatcher on the node has the same list and
 * checks every argument again.
 */
export const ShellCommand = z.discriminatedUnion('name', [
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
   * The type of each path in `content`, one per line, for `parsePathTypes`. PVE's API does not show whether a path exists.
   */
  z.object({ name: z.literal('path-types'), content: PathList }),
  /** Lists one `dataset@snapshot` per line, the oldest first. PVE's API lists only its own snapshots. */
  z.object({ name: z.literal('zfs-snapshots'), dataset: Dataset }),
  /** A dataset and all below it, for `parseZfsDatasets`. Thousands of snapshots take seconds, so they are optional. */
  z.object({ name: z.literal('zfs-datasets'), of: ZfsName, withSnapshots: z.boolean() }),
  /** The names of a pool's damaged files, for `parseZfsDamage`. PVE's API has only their number. */
  z.object({ name: z.literal('zfs-damage'), pool: ZfsPoolName }),
  /** Sizes that PVE's API lacks: of thin volumes, of ZFS datasets, or of some directories on the root disk. */
  z.object({ name: z.literal('space-report'), of: z.enum(['thin', 'zfs', 'root']) }),
  /** An unprivileged container may not trim its own file systems. Leaves a receipt. */
  z.object({ name: z.literal('container-trim'), vmid: Vmid }),
  z.object({ name: z.literal('zfs-scrub'), pool: ZfsPoolName }),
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
  /** Prints `yes` if root has enabled the next command on this node, and otherwise `no`. */
  z.object({ name: z.literal('guest-inspection-enabled') }),
  /** Looks inside a container, for `parseGuestInspection`. With `target`, it opens one connection to that. */
  z.object({ name: z.literal('guest-inspection-run'), vmid: Vmid, target: HostAndPort.optional() }),
  /** A container's users, mounts and devices, for `parseGuestAttachments`. Either of two switches allows it. */
  z.object({ name: z.literal('guest-inspection-attachments'), vmid: Vmid }),
  /** Prints `yes` if root has enabled the next command on this node, and otherwise `no`. */
  z.object({ name: z.literal('guest-tests-enabled') }),
  /** As that user, opens the device of a container's setting, or creates and removes an empty file in its directory. */
  z.object({
    name: z.literal('guest-tests-run'),
    vmid: Vmid,
    uid: z.int().min(0).max(999_999_999),
    key: AttachmentKey,
  }),
  /** Prints `yes` if root has enabled the next six commands on this node, and otherwise `no`. */
  z.object({ name: z.literal('guest-applications-enabled') }),
  /** A container's Compose projects and other Docker containers, for `parseApplicationListing`. */
  z.object({ name: z.literal('guest-applications-list'), vmid: Vmid }),
  /** The same, with each registry's answer. Nothing is pulled. */
  z.object({ name: z.literal('guest-applications-count'), vmid: Vmid }),
  /** The containers of one project, for `parseApplicationHealth`. */
  z.object({ name: z.literal('guest-applications-health'), vmid: Vmid, project: ComposeProject }),
  /** Starts an action of an update, once for each ID. It continues without a connection. */
  z.object({
    name: z.literal('guest-applications-start'),
    vmid: Vmid,
    id: outputOrValue('mark', UpdateId),
    project: ComposeProject,
    action: ApplicationAction,
  }),
  /** The state of that action, for `parseApplicationJob`. */
  z.object({ name: z.literal('guest-applications-state'), vmid: Vmid, id: UpdateId, action: ApplicationAction }),
  /** Restarts or starts the containers of one service, and prints the project for `parseApplicationHealth`. */
  z.object({
    name: z.literal('guest-applications-restart'),
    vmid: Vmid,
    project: ComposeProject,
    service: ComposeService,
  }),
  /** The node's mounts and devices, and the owner of each path in `content`, for `parseNodeAttachments`. */
  z.object({ name: z.literal('node-attachments'), content: AttachmentQueries }),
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
  z.object({ name: z.literal('node-files') }),
  /** The digest of the dispatcher on the node, to compare it with the one of this release. */
  z.object({ name: z.literal('dispatcher-digest') }),
  /** The version of each command of the dispatcher on the node. */
  z.object({ name: z.literal('command-versions') }),
])
export type ShellCommand = z.infer<typeof ShellCommand>

export const shellCommandNames: readonly ShellCommand['name'][] = ShellCommand.options.map(
  (option) => option.shape.name.value,
)

export const isPathList = (text: string): boolean => PathList.safeParse(text).success
export const isZfsName = (text: string): boolean => ZfsName.safeParse(text).success
export const isDataset = (text: string): boolean => Dataset.safeParse(text).success
