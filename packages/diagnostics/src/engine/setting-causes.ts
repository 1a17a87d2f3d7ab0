import type { SettingChange, VersionKind } from '@steward/contracts'
import { isDiskKey, isNetworkKey, isRawLxcKey, isStartSetting } from '@steward/pve-format'

type Matcher = (change: SettingChange) => boolean

const all: Matcher = () => true
const keys =
  (pattern: RegExp): Matcher =>
  ({ key }) =>
    pattern.test(key)
const changesDisk: Matcher = ({ key }) => isDiskKey(key) || /^(scsihw|unused\d+)$/.test(key)

/** Allowing one more type of content takes nothing away. */
const limitsStorage: Matcher = ({ key, from, to }) =>
  key === 'content'
    ? (from?.split(',') ?? []).some((type) => !to?.split(',').includes(type))
    : !/^(prune-backups|max-protected-backups|bwlimit|preallocation|sparse|format)$/.test(key)

/** The groups of settings from which a rule chooses its `causedBy`. */
const groups = {
  /** For a rule about the configuration as a whole. */
  'guest-config': { guest: all },
  'guest-start': {
    guest: (change) =>
      isStartSetting(change.key) ||
      isRawLxcKey(change.key) ||
      changesDisk(change) ||
      /^(boot|unprivileged|arch|entrypoint)$/.test(change.key),
  },
  'guest-cpu': { guest: keys(/^(cores|sockets|vcpus|cpu|cpulimit|cpuunits|affinity|numa)$/) },
  'guest-memory': { guest: keys(/^(memory|balloon|swap|shares|hugepages)$/) },
  'guest-disks': { guest: changesDisk },
  'guest-network': { guest: ({ key }) => isNetworkKey(key) || /^(ipconfig\d+|nameserver|searchdomain)$/.test(key) },
  'guest-devices': { guest: keys(/^(vga|(dev|hostpci|usb|serial)\d+)$/) },
  'guest-boot': { guest: keys(/^(boot|bootdisk|bios|machine|ostype)$/) },
  'guest-autostart': { guest: keys(/^(onboot|startup)$/), ha: keys(/^state$/) },
  'guest-agent': { guest: keys(/^(agent|acpi)$/) },
  'guest-name': { guest: keys(/^(name|hostname)$/) },
  'cloud-init': { guest: keys(/^(ci[a-z]+|sshkeys)$/) },
  'storage-access': { storage: limitsStorage },
  'storage-usage': {
    storage: keys(/^(prune-backups|preallocation|sparse)$/),
    job: keys(/^(prune-backups|remove|protected|storage|schedule|compress|all|vmid|pool|exclude|enabled)$/),
  },
  'backup-jobs': { job: ({ key }) => !/^(comment|notes-template|mail\w+|notification-mode)$/.test(key) },
  replication: { replication: all },
  ha: { ha: all, 'ha-rule': all, 'ha-group': all },
  network: { network: ({ key }) => !/\.comments6?$/.test(key) },
  firewall: { firewall: all, 'node-firewall': all, 'guest-firewall': all },
  corosync: { corosync: all },
  packages: { packages: all },
  access: { user: all, group: all, role: all, acl: all },
} satisfies Record<string, Partial<Record<VersionKind, Matcher>>>

export type SettingGroup = keyof typeof groups

const matchersOf = (causedBy: readonly SettingGroup[], kind: VersionKind): Matcher[] =>
  causedBy.flatMap((name) => {
    const group: Partial<Record<VersionKind, Matcher>> = groups[name]
    return group[kind] ?? []
  })

export const canKindCause = (causedBy: readonly SettingGroup[], kind: VersionKind): boolean =>
  matchersOf(causedBy, kind).length > 0

/** The part of a change that can cause a problem. Only a guest's is split: other settings are put back together. */
export function causingChanges(
  causedBy: readonly SettingGroup[],
  { kind, changes }: { kind: VersionKind; changes: SettingChange[] },
): SettingChange[] {
  const matchers = matchersOf(causedBy, kind)
  const causing = changes.filter((change) => matchers.some((matches) => matches(change)))
  return kind === 'guest' || causing.length === 0 ? causing : changes
}
