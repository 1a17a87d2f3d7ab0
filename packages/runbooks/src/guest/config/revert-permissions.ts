import { isDiskKey, isHostPath, parseDisk, parseProperty } from '@steward/pve-format'
import type { Permission } from '../../define-runbook.ts'
import type { ChangeReadings } from './config-change.ts'
import { privilegeForKey } from './config-keys.ts'
import { mappingPermissions } from '../../shared/guest/vm-privileges.ts'
import type { GuestNow } from '../../pve-reader.ts'

// The permissions for the settings that no form changes (qemu-server: src/PVE/API2/Qemu.pm, update_vm_api;
// pve-container: src/PVE/LXC.pm, check_ct_modify_config_perm).

type Guest = Pick<GuestNow, 'kind' | 'vmid'>
type Change = Pick<ChangeReadings, 'before' | 'wanted'> & { isPrivileged?: boolean | null }

const rootOnly = {
  qemu: /^(affinity|amd-sev|arch|args|hookscript|hugepages|intel-tdx|ivshmem|keephugepages|parallel\d+|spice_enhancements)$/,
  lxc: /^(dev\d+|hookscript)$/,
}

/** The changed settings that only root@pam may write. The current line counts too, since an undo writes it again. */
export const keysNeedingRoot = ({ kind }: Guest, { before, wanted, isPrivileged = false }: Change): string[] =>
  Object.keys(wanted).filter((key) => {
    const lines = [before[key] ?? null, wanted[key] ?? null]
    if (key === 'features') return isPrivileged || new Set(lines.map(withoutNesting)).size > 1
    return rootOnly[kind].test(key) || lines.some((line) => line !== null && usesNode(key, line))
  })

const withoutNesting = (features: string | null): string =>
  (features ?? '')
    .split(',')
    .filter((part) => part !== '' && !part.startsWith('nesting='))
    .toSorted()
    .join(',')

/** Whether the line names a path or a device of the node, rather than a volume or a mapping. */
function usesNode(key: string, line: string): boolean {
  if (isDiskKey(key)) return isHostPath(parseDisk(key, line))
  if (/^serial\d+$/.test(key)) return line !== 'socket'
  if (!/^(usb|hostpci)\d+$/.test(key)) return false
  const { first, options } = parseProperty(line)
  const host = options['host'] ?? first
  return 'romfile' in options || (host !== null && !/^spice$/i.test(host))
}

/** Whether the change lets a guest run programs on its node, or reach the node's files and disks. */
export const grantsNodeAccess = ({ wanted }: Change): boolean =>
  Object.entries(wanted).some(
    ([key, line]) =>
      line !== null && (/^(args|hookscript|dev\d+)$/.test(key) || (isDiskKey(key) && usesNode(key, line))),
  )

const privileges: readonly (readonly [keys: RegExp, right: Pick<Permission, 'privilege' | 'or'>])[] = [
  [/^(smp|numa\d+)$/, { privilege: 'VM.Config.CPU' }],
  [/^allow-ksm$/, { privilege: 'VM.Config.Memory' }],
  [/^(smbios1|audio0)$/, { privilege: 'VM.Config.HWType' }],
  [/^(bootdisk|efidisk0|tpmstate0|rootfs|virtiofs\d+)$/, { privilege: 'VM.Config.Disk' }],
  [/^cicustom$/, { privilege: 'VM.Config.Cloudinit', or: 'VM.Config.Network' }],
  [/^features$/, { privilege: 'VM.Allocate' }],
]

/** The permissions in addition to those of `permissionsForChange`. */
export const extraRevertPermissions = ({ kind, vmid }: Guest, { before, wanted }: Change): Permission[] =>
  Object.entries(wanted).flatMap(([key, line]) => {
    const right = privileges.find(([keys]) => keys.test(key))?.[1] ?? { privilege: 'VM.Config.Options' }
    return [
      ...(privilegeForKey(kind, key) === null ? [{ path: `/vms/${vmid}`, ...right }] : []),
      ...[before[key], line].flatMap((other) => (other ? needsOfLine(key, other) : [])),
    ]
  })

function needsOfLine(key: string, line: string): Permission[] {
  const { first, options } = parseProperty(line)
  if (key.startsWith('virtiofs'))
    return [{ path: `/mapping/dir/${options['dirid'] ?? first}`, privilege: 'Mapping.Use' }]
  if (key === 'rng0' && line.includes('/dev/hwrng')) return [{ path: '/mapping/hwrng', privilege: 'Mapping.Use' }]
  if (key === 'vmstatestorage') return [{ path: `/storage/${line}`, privilege: 'Datastore.AllocateSpace' }]
  if (!isDiskKey(key)) return mappingPermissions({ [key]: line })
  const { role, storage, volume } = parseDisk(key, line)
  if (volume === 'cdrom') return [{ path: '/', privilege: 'Sys.Console' }]
  if (role === 'cloudinit' && storage) return [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }]
  return role === 'cdrom' && storage
    ? [{ path: `/storage/${storage}`, privilege: 'Datastore.Audit', or: 'Datastore.AllocateSpace' }]
    : []
}
