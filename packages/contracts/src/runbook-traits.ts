import type { RunbookId } from './run-request.ts'

export type RunbookTraits = {
  /** The navigation item of its form, plan and result. */
  section: 'guests' | 'templates' | 'nodes' | 'storage' | 'cluster' | 'backups' | 'updates' | 'notifications'
  /** The navigation item of its result, if that is found elsewhere. */
  resultSection?: RunbookTraits['section']
  /** The tab of its guest, node or cluster that shows what it changes. */
  tab?: 'disks' | 'network' | 'firewall' | 'users' | 'ha' | 'power' | 'options'
  /** The kind of its result, if pages or the server treat that differently. */
  result?:
    /** A password or token to pass on. */
    | 'sign-in'
    /** The guests match a YAML document. */
    | 'document'
    | 'former-values'
    /** A guest of a dead node is on another one. */
    | 'recovered-guest'
    /** One result for each guest; blocked guests are left out. */
    | 'each-guest'
    | 'guest-update'
    | 'application'
    /** A guest's pool or HA state, which are not in its configuration. */
    | 'membership'
    | 'guest-setting'
    | 'disk-space'
    /** A share, directory or device, with its test. */
    | 'attachment'
  /** What becomes of all data of its guest. A backup saves that, unlike a detached disk or a snapshot. */
  guestData?: 'removed' | 'reverted'
  /** It affects whole nodes, the cluster or many guests, so its plan offers to try it on a copy. */
  isWide?: true
  /** It changes how the members reach each other, which an offline node misses. */
  editsCorosync?: true
  /** It ends with an API token's secret, which only its actor can fetch, and only for an hour. */
  makesToken?: true
  /** It removes the permission with the input's `id`. As a clean-up, it ends a share. Implies `keepsRuns`. */
  endsAccess?: true
  /** Steward looks its finished runs up, so the limit on the history does not remove them. */
  keepsRuns?: true
}

/** Kept apart from the runbooks, which the first page does not load. A runbook without a row does not compile. */
const traits = {
  'access-put-back': { section: 'cluster', result: 'former-values' },
  'api-token-create': { section: 'cluster', tab: 'users', result: 'sign-in', makesToken: true },
  'api-token-edit': { section: 'cluster', tab: 'users' },
  'api-token-regenerate': { section: 'cluster', tab: 'users', result: 'sign-in', makesToken: true },
  'api-token-remove': { section: 'cluster', tab: 'users' },
  'application-keep': { section: 'updates', result: 'application' },
  'application-recheck': { section: 'updates', result: 'application' },
  'application-restart': { section: 'guests' },
  'application-rollback': { section: 'updates', result: 'application', guestData: 'reverted' },
  'application-update': { section: 'updates', result: 'application' },
  'backup-delete': { section: 'backups' },
  'backup-job-add-guest': { section: 'backups' },
  'backup-job-create': { section: 'backups' },
  'backup-job-edit': { section: 'backups' },
  'backup-job-pause': { section: 'backups' },
  'backup-job-remove': { section: 'backups' },
  'backup-job-run': { section: 'backups' },
  'backup-note': { section: 'backups' },
  'backup-protect': { section: 'backups' },
  'backup-protect-former': { section: 'backups' },
  'backup-prune': { section: 'backups' },
  'backup-restore': { section: 'backups', keepsRuns: true },
  'backup-tmpdir': { section: 'backups' },
  'certificate-renew': { section: 'nodes' },
  'cluster-create': { section: 'cluster', isWide: true },
  'cluster-expected': { section: 'cluster', isWide: true },
  'cluster-join': { section: 'cluster', keepsRuns: true, isWide: true, editsCorosync: true },
  'cluster-shutdown': { section: 'cluster', tab: 'power', isWide: true },
  'cluster-update': { section: 'updates', isWide: true },
  'cluster-wake': { section: 'cluster' },
  'container-clone-keys': { section: 'guests' },
  'container-create': { section: 'guests' },
  'container-fsck': { section: 'guests' },
  'container-hand-over': { section: 'guests' },
  'container-unprivileged': { section: 'guests' },
  'corosync-edit': { section: 'cluster', isWide: true, editsCorosync: true },
  'corosync-repair': { section: 'cluster', isWide: true },
  'datacenter-options': { section: 'cluster', tab: 'options' },
  'disk-import': { section: 'guests' },
  'disk-make-bootable': { section: 'nodes', tab: 'disks' },
  'disk-use': { section: 'nodes', tab: 'disks' },
  'disk-wipe': { section: 'nodes', tab: 'disks' },
  'firewall-alias-create': { section: 'cluster', tab: 'firewall' },
  'firewall-alias-edit': { section: 'cluster', tab: 'firewall' },
  'firewall-alias-remove': { section: 'cluster', tab: 'firewall' },
  'firewall-card': { section: 'guests', tab: 'firewall' },
  'firewall-group-create': { section: 'cluster', tab: 'firewall' },
  'firewall-group-edit': { section: 'cluster', tab: 'firewall' },
  'firewall-group-remove': { section: 'cluster', tab: 'firewall' },
  'firewall-ipset-create': { section: 'cluster', tab: 'firewall' },
  'firewall-ipset-edit': { section: 'cluster', tab: 'firewall' },
  'firewall-ipset-remove': { section: 'cluster', tab: 'firewall' },
  'firewall-options': { section: 'cluster', tab: 'firewall' },
  'firewall-put-back': { section: 'cluster', tab: 'firewall', result: 'former-values' },
  'firewall-rule-create': { section: 'cluster', tab: 'firewall' },
  'firewall-rule-edit': { section: 'cluster', tab: 'firewall' },
  'firewall-rule-move': { section: 'cluster', tab: 'firewall' },
  'firewall-rule-remove': { section: 'cluster', tab: 'firewall' },
  'firewall-switch': { section: 'cluster', tab: 'firewall' },
  'free-space': { section: 'storage' },
  'group-create': { section: 'cluster', tab: 'users' },
  'group-edit': { section: 'cluster', tab: 'users' },
  'group-members': { section: 'cluster', tab: 'users' },
  'group-remove': { section: 'cluster', tab: 'users' },
  'guest-agent': { section: 'guests' },
  'guest-attach': { section: 'guests', result: 'attachment' },
  'guest-attachment-test': { section: 'guests', result: 'attachment' },
  'guest-backup': { section: 'guests' },
  'guest-boot-order': { section: 'guests' },
  'guest-cd': { section: 'guests' },
  'guest-clear-lock': { section: 'guests' },
  'guest-clone': { section: 'guests' },
  'guest-clones': { section: 'templates', resultSection: 'guests' },
  'guest-cloudinit': { section: 'guests' },
  'guest-cloudinit-custom': { section: 'guests' },
  'guest-cloudinit-move': { section: 'guests' },
  'guest-cloudinit-settings': { section: 'guests', result: 'guest-setting' },
  'guest-config': { section: 'guests', result: 'guest-setting' },
  'guest-container-device': { section: 'guests', result: 'guest-setting' },
  'guest-cpu-limit': { section: 'guests', result: 'guest-setting' },
  'guest-delete': { section: 'guests', guestData: 'removed' },
  'guest-device-add': { section: 'guests' },
  'guest-device-remove': { section: 'guests' },
  'guest-discard': { section: 'guests' },
  'guest-discard-hibernation': { section: 'guests' },
  'guest-disk-add': { section: 'guests', result: 'disk-space' },
  'guest-disk-attach': { section: 'guests' },
  'guest-disk-delete': { section: 'guests' },
  'guest-disk-detach': { section: 'guests' },
  'guest-disk-grow': { section: 'guests', result: 'disk-space' },
  'guest-disk-move': { section: 'guests', result: 'disk-space' },
  'guest-disk-options': { section: 'guests', result: 'guest-setting' },
  'guest-end-task': { section: 'guests' },
  'guest-features': { section: 'guests', result: 'guest-setting' },
  'guest-fix': { section: 'guests' },
  'guest-folder': { section: 'guests', result: 'guest-setting' },
  'guest-grow-filesystem': { section: 'guests' },
  'guest-ha': { section: 'guests', result: 'membership' },
  'guest-like-template': { section: 'guests' },
  'guest-migrate': { section: 'guests' },
  'guest-network': { section: 'guests', result: 'guest-setting' },
  'guest-network-remove': { section: 'guests' },
  'guest-notes': { section: 'guests' },
  'guest-own-address': { section: 'guests' },
  'guest-pool': { section: 'guests', result: 'membership' },
  'guest-power': { section: 'guests' },
  'guest-put-back': { section: 'guests', result: 'former-values' },
  'guest-repair-boot': { section: 'guests' },
  'guest-repair-network': { section: 'guests' },
  'guest-repair-start': { section: 'guests' },
  'guest-rescue': { section: 'guests' },
  'guest-restore': { section: 'guests', guestData: 'reverted', keepsRuns: true },
  'guest-restore-elsewhere': { section: 'guests', result: 'recovered-guest' },
  'guest-rollback': { section: 'guests', guestData: 'reverted' },
  'guest-secure-boot-certificates': { section: 'guests' },
  'guest-share': { section: 'guests', tab: 'users', result: 'sign-in' },
  'guest-snapshot': { section: 'guests' },
  'guest-zfs-snapshots-delete': { section: 'guests' },
  'guest-snapshot-delete': { section: 'guests' },
  'guest-snapshot-keep': { section: 'guests' },
  'guest-snapshot-rotate': { section: 'guests' },
  'guest-start-elsewhere': { section: 'guests', result: 'recovered-guest' },
  'guest-system-drive': { section: 'guests' },
  'guest-update': { section: 'updates', result: 'guest-update' },
  'guest-update-check': { section: 'updates', result: 'guest-update' },
  'guest-update-clean-up': { section: 'updates', result: 'guest-update' },
  'guest-wanted': { section: 'guests', result: 'document' },
  'guest-web-page': { section: 'guests' },
  'guests-ssh-key': { section: 'guests' },
  'guests-update': { section: 'updates' },
  'guests-wanted': { section: 'guests', result: 'document' },
  'ha-arm': { section: 'cluster', tab: 'ha' },
  'ha-clear-error': { section: 'cluster', tab: 'ha' },
  'ha-create': { section: 'cluster', tab: 'ha' },
  'ha-disarm': { section: 'cluster', tab: 'ha' },
  'ha-edit': { section: 'cluster', tab: 'ha' },
  'ha-group-create': { section: 'cluster', tab: 'ha' },
  'ha-group-edit': { section: 'cluster', tab: 'ha' },
  'ha-group-remove': { section: 'cluster', tab: 'ha' },
  'ha-remove': { section: 'cluster', tab: 'ha' },
  'ha-rule-create': { section: 'cluster', tab: 'ha' },
  'ha-rule-edit': { section: 'cluster', tab: 'ha' },
  'ha-rule-remove': { section: 'cluster', tab: 'ha' },
  'jobs-resume': { section: 'backups' },
  'journal-access': { section: 'cluster' },
  many: { section: 'guests', result: 'each-guest', isWide: true },
  'network-apply': { section: 'nodes', tab: 'network' },
  'network-bond': { section: 'nodes', tab: 'network' },
  'network-bridge': { section: 'nodes', tab: 'network' },
  'network-discard': { section: 'nodes', tab: 'network' },
  'network-edit': { section: 'nodes', tab: 'network' },
  'network-interface-up': { section: 'nodes', tab: 'network' },
  'network-offloading-off': { section: 'nodes', tab: 'network' },
  'network-put-back': { section: 'nodes', tab: 'network', result: 'former-values' },
  'network-remove': { section: 'nodes', tab: 'network' },
  'network-rescan': { section: 'nodes', tab: 'network' },
  'network-vlan': { section: 'nodes', tab: 'network' },
  'node-address': { section: 'nodes' },
  'node-dns': { section: 'nodes' },
  'node-empty': { section: 'nodes', isWide: true },
  'node-end-task': { section: 'nodes' },
  'node-folder-remove': { section: 'nodes' },
  'node-free-repositories': { section: 'nodes' },
  'node-hosts': { section: 'nodes' },
  'node-maintenance': { section: 'nodes' },
  'node-notes': { section: 'nodes' },
  'node-power': { section: 'nodes', isWide: true },
  'node-rebuild': { section: 'nodes', keepsRuns: true },
  'node-refill': { section: 'nodes' },
  'node-remove': { section: 'nodes', isWide: true, editsCorosync: true },
  'node-retire': { section: 'nodes', isWide: true },
  'node-start-delay': { section: 'nodes' },
  'node-start-elsewhere': { section: 'nodes', result: 'recovered-guest' },
  'node-start-service': { section: 'nodes' },
  'node-time-sync': { section: 'nodes' },
  'node-time-zone': { section: 'nodes' },
  'node-update': { section: 'updates', isWide: true },
  'node-wake': { section: 'nodes' },
  'nodes-and-guests-update': { section: 'updates', isWide: true },
  'packages-refresh': { section: 'updates' },
  'permission-create': { section: 'cluster', tab: 'users' },
  'permission-edit': { section: 'cluster', tab: 'users' },
  'permission-remove': { section: 'cluster', tab: 'users', endsAccess: true },
  'pool-create': { section: 'cluster' },
  'pool-edit': { section: 'cluster' },
  'pool-members': { section: 'cluster' },
  'pool-remove': { section: 'cluster' },
  'prepared-change': { section: 'guests' },
  'pve-notifications': { section: 'notifications', keepsRuns: true },
  'qdevice-remove': { section: 'cluster', isWide: true, editsCorosync: true },
  'qdevice-setup': { section: 'cluster', isWide: true, editsCorosync: true },
  'reading-access': { section: 'cluster' },
  'replication-create': { section: 'backups' },
  'replication-edit': { section: 'backups' },
  'replication-remove': { section: 'backups' },
  'replication-run': { section: 'backups' },
  'restore-test': { section: 'backups' },
  'role-create': { section: 'cluster', tab: 'users' },
  'role-edit': { section: 'cluster', tab: 'users' },
  'role-remove': { section: 'cluster', tab: 'users' },
  'save-point': { section: 'guests', result: 'each-guest', keepsRuns: true },
  'save-point-remove': { section: 'guests', result: 'each-guest' },
  'save-point-return': { section: 'guests', result: 'each-guest' },
  'settings-put-back': { section: 'cluster', result: 'former-values' },
  'start-at-boot-restore': { section: 'cluster', tab: 'power' },
  'storage-add': { section: 'storage' },
  'storage-add-existing': { section: 'storage' },
  'storage-content': { section: 'storage' },
  'storage-download': { section: 'storage' },
  'storage-edit': { section: 'storage' },
  'storage-file-delete': { section: 'storage' },
  'storage-mount': { section: 'storage' },
  'storage-retire': { section: 'storage' },
  'storage-remove': { section: 'storage' },
  'template-create': { section: 'templates' },
  'template-from-guest': { section: 'templates' },
  'template-test': { section: 'templates' },
  'thin-pool-repair': { section: 'storage' },
  'user-create': { section: 'cluster', tab: 'users', result: 'sign-in' },
  'user-edit': { section: 'cluster', tab: 'users' },
  'user-password': { section: 'cluster', tab: 'users', result: 'sign-in' },
  'user-remove': { section: 'cluster', tab: 'users' },
  'user-sign-out': { section: 'cluster', tab: 'users' },
  'user-unlock': { section: 'cluster', tab: 'users' },
  'vm-create': { section: 'guests' },
  'zfs-clear-errors': { section: 'nodes', tab: 'disks' },
  'zfs-disk-replace': { section: 'nodes', tab: 'disks' },
  'zfs-pool-import': { section: 'nodes', tab: 'disks' },
  'zfs-scrub': { section: 'nodes', tab: 'disks' },
} as const satisfies Record<RunbookId, RunbookTraits>

const traitsById = new Map<string, RunbookTraits>(Object.entries(traits))

/** An address may name a runbook that does not exist. */
export const traitsOf = (runbook: string): RunbookTraits => traitsById.get(runbook) ?? { section: 'guests' }

export type KeptRunbookId = {
  [Id in RunbookId]: (typeof traits)[Id] extends { keepsRuns: true } | { endsAccess: true } ? Id : never
}[RunbookId]

export const runbookIds: readonly RunbookId[] = Object.keys(traits).filter((id): id is RunbookId => id in traits)

export const keptRunbooks: readonly KeptRunbookId[] = runbookIds.filter(
  (id): id is KeptRunbookId => (traitsOf(id).keepsRuns ?? traitsOf(id).endsAccess) === true,
)
