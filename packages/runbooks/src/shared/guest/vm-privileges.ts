import { parseProperty, type ConfigValues } from '@steward/pve-format'
import type { Permission } from '../../define-runbook.ts'

/** Permissions on `/vms` that PVE requires for creating a VM (qemu-server: src/PVE/API2/Qemu.pm). */
export const createVmPrivileges = [
  'VM.Allocate',
  'VM.Config.CPU',
  'VM.Config.Disk',
  'VM.Config.HWType',
  'VM.Config.Memory',
  'VM.Config.Network',
  'VM.Config.Options',
]

/**
 * PVE requires permission for the current bridge of a card and for its new one, or only for the VLAN if it has one
 * (pve-guest-common: src/PVE/GuestHelpers.pm, check_vnet_access). The server replaces the zone for a VNet.
 */
export const bridgePermissions = (cards: readonly (string | null | undefined)[]): Permission[] =>
  cards.flatMap((card) => {
    const { bridge, tag } = parseProperty(card ?? '').options
    if (bridge === undefined) return []
    const path = `/sdn/zones/localnetwork/${bridge}${tag === undefined ? '' : `/${tag}`}`
    return [{ path, privilege: 'SDN.Use' }]
  })

/**
 * A VM's devices of the node, and mappings, which PVE checks separately (qemu-server: src/PVE/QemuServer.pm,
 * check_mapping_access).
 */
const devicesIn = (config: ConfigValues) =>
  Object.entries(config).flatMap(([key, line]) => {
    const [, kind] = /^(usb|hostpci)\d+$/.exec(key) ?? []
    const { first, options } = parseProperty(line)
    const isShown = /^spice$/i.test(options['host'] ?? first ?? '')
    return kind === undefined || isShown ? [] : [{ kind: kind === 'usb' ? 'usb' : 'pci', mapping: options['mapping'] }]
  })

/** Only root@pam may clone a guest with a device that is not mapped. */
export const needsRootToCopy = (config: ConfigValues): boolean =>
  devicesIn(config).some(({ mapping }) => mapping === undefined)

export const mappingPermissions = (config: ConfigValues): Permission[] =>
  devicesIn(config).flatMap(({ kind, mapping }) =>
    mapping === undefined ? [] : [{ path: `/mapping/${kind}/${mapping}`, privilege: 'Mapping.Use' }],
  )

export const uniquePermissions = (needs: readonly Permission[]): Permission[] => [
  ...new Map(needs.map((need) => [`${need.path} ${need.privilege}`, need])).values(),
]

/** Runs any command as root inside a VM. Before PVE 9, all functions of the agent required VM.Monitor. */
export const execPrivilege = { privilege: 'VM.GuestAgent.Unrestricted', or: 'VM.Monitor' } as const
