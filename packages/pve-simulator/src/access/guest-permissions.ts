import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, permissionError, serverError } from '../protocol/errors.ts'
import type { Config } from '../world/guest.ts'

/**
 * Throws unless the caller has privileges on the guest. A new guest inherits them from the pool in which it is created
 * (pve-access-control: src/PVE/RPCEnvironment.pm, check_vm_perm).
 */
export function requireGuestPrivileges(call: ApiCall, ...privileges: string[]): void {
  const pool = call.text('pool')
  const path = `/vms/${call.vmid}`
  if (pool !== undefined && privileges.every((privilege) => call.may(`/pool/${pool}`, privilege))) return
  for (const privilege of privileges) call.need(path, privilege)
}

const ownerOf = (volid: string): number | undefined => {
  const owner = /(?:vm|base|subvol|basevol)-(\d+)-|vzdump-(?:qemu|lxc)-(\d+)-|backup\/(?:vm|ct)\/(\d+)\//.exec(volid)
  const vmid = owner?.slice(1).find((part) => part !== undefined)
  return vmid === undefined ? undefined : Number(vmid)
}

/** Checks access to an existing volume (pve-storage: src/PVE/Storage.pm, check_volume_access). */
export function requireVolumeAccess(call: ApiCall, volid: string): void {
  const [id, name = ''] = volid.split(/:(.*)/)
  if (!volid.includes(':')) {
    if (call.authid !== 'root@pam') throw serverError('Only root can pass arbitrary filesystem paths.')
    return
  }
  const path = `/storage/${id}`
  if (call.may(path, 'Datastore.Allocate')) return
  const owner = ownerOf(name)
  if (/^(?:iso|vztmpl|import|snippets)\//.test(name)) {
    if (!call.may(path, 'Datastore.AllocateSpace', 'Datastore.Audit'))
      throw permissionError(`${path}, Datastore.AllocateSpace|Datastore.Audit`)
  } else if (owner === call.vmid) return
  else if (name.startsWith('backup/') && owner !== undefined) {
    call.need(path, 'Datastore.AllocateSpace')
    call.need(`/vms/${owner}`, 'VM.Backup')
  } else if (owner === undefined) throw serverError(`missing privileges to access ${volid}`)
  else {
    call.need(path, 'Datastore.Audit')
    call.need(`/vms/${owner}`, 'VM.Config.Disk')
  }
}

/**
 * Throws unless the caller may use a network card's bridge (pve-guest-common: src/PVE/GuestHelpers.pm,
 * check_vnet_access).
 */
export function requireBridgeAccess(call: ApiCall, card: string): void {
  const bridge = /(?:^|,)bridge=([^,]+)/.exec(card)?.[1]
  if (call.authid === 'root@pam') return
  // Accepted since qemu-server 9.0.25 and pve-container 6.0.14.
  if (bridge === undefined && call.world.pve === '8.4') throw serverError('no sdn vnet ID specified')
  if (bridge === undefined) return
  const zone = call.world.vnets.find(({ vnet }) => vnet === bridge)?.zone ?? 'localnetwork'
  const path = `/sdn/zones/${zone}/${bridge}`
  const tags = [
    /(?:^|,)tag=(\d+)/.exec(card)?.[1] ?? [],
    ...(/(?:^|,)trunks=([^,]+)/.exec(card)?.[1]?.split(';') ?? []),
  ]
  const paths = tags.flat().map((tag) => `${path}/${tag}`)
  for (const other of paths.length > 0 ? paths : [path]) call.need(other, 'SDN.Use')
}

/**
 * Only root may use a node's device directly; others need a mapping (qemu-server: src/PVE/API2/Qemu.pm, check_usb_perm,
 * check_hostpci_perm).
 */
export function requireDeviceAccess(call: ApiCall, key: string, value: string): void {
  if (call.authid === 'root@pam') return
  const mapping = /(?:^|,)mapping=([^,]+)/.exec(value)?.[1]
  if (mapping === undefined && !/(?:^|,)(?:host=)?spice(?:,|$)/i.test(value))
    throw serverError(`only root can set '${key}' config for ${key.startsWith('usb') ? 'real' : 'non-mapped'} devices`)
  if (mapping !== undefined) call.need(`/mapping/${key.startsWith('usb') ? 'usb' : 'pci'}/${mapping}`, 'Mapping.Use')
}

const ofMachine: readonly (readonly [privilege: string, pattern: RegExp])[] = [
  ['VM.Config.CPU', /^(?:cores|cpu|runningcpu|cpulimit|cpuunits|numa\d*|smp|sockets|vcpus)$/],
  ['VM.Config.Memory', /^(?:memory|balloon|shares|allow-ksm)$/],
  [
    'VM.Config.HWType',
    /^(?:acpi|hotplug|kvm|machine|runningmachine|scsihw|smbios1|tablet|vga|watchdog|audio0|rng0|usb\d+|hostpci\d+|serial\d+)$/,
  ],
  [
    'VM.Config.Options',
    /^(?:agent|autostart|bios|description|keyboard|localtime|migrate_downtime|migrate_speed|name|onboot|ostype|protection|reboot|startdate|startup|tags|tdf|template)$/,
  ],
  ['VM.PowerMgmt', /^freeze$/],
  ['VM.Config.Disk', /^(?:boot|bootdisk|vmstatestorage|vmstate|unused\d+)$/],
  ['VM.Config.Network', /^(?:net\d+|running-nets-host-mtu)$/],
]
const cloudInit = /^(?:cicustom|cipassword|citype|ciuser|ciupgrade|nameserver|searchdomain|sshkeys|ipconfig\d+)$/
const drive = /^(?:(?:scsi|virtio|sata|ide|efidisk|tpmstate)\d+)$/

/**
 * Throws unless the caller has the privilege that each changed VM setting needs (qemu-server: src/PVE/API2/Qemu.pm,
 * check_vm_modify_config_perm and update_vm_api).
 */
export function requireVmConfigPrivileges(
  call: ApiCall,
  set: Config,
  removed: readonly string[] = [],
  before: Config = {},
): void {
  for (const key of removed) needMachineRight(call, key, String(before[key] ?? ''))
  for (const [key, value] of Object.entries(set)) {
    if (before[key] !== undefined) needMachineRight(call, key, String(before[key]))
    needMachineRight(call, key, String(value))
  }
}

function needMachineRight(call: ApiCall, key: string, value: string): void {
  if (key === 'hookscript' && value !== '') throw badParamsError({ hookscript: `script '${value}' does not exist\n` })
  if (call.authid === 'root@pam') return
  if (drive.test(key)) return needDriveRight(call, value)
  if (cloudInit.test(key)) {
    if (!call.may(`/vms/${call.vmid}`, 'VM.Config.Cloudinit', 'VM.Config.Network'))
      requireGuestPrivileges(call, 'VM.Config.Cloudinit')
    return
  }
  const privilege = ofMachine.find(([, pattern]) => pattern.test(key))?.[0]
  if (privilege === undefined) throw serverError(`only root can set '${key}' config`)
  if (/^serial\d+$/.test(key) && value !== '' && value !== 'socket')
    throw serverError(`only root can modify '${key}' config for real devices`)
  requireGuestPrivileges(call, privilege)
  if (key === 'startup') call.need('/', 'Sys.Modify')
  if (/^net\d+$/.test(key)) requireBridgeAccess(call, value)
  if (/^(?:usb|hostpci)\d+$/.test(key) && value !== '') requireDeviceAccess(call, key, value)
  if (key === 'vmstatestorage' && value !== '') call.need(`/storage/${value}`, 'Datastore.AllocateSpace')
}

function needDriveRight(call: ApiCall, value: string): void {
  if (/cloudinit/.test(value)) requireGuestPrivileges(call, 'VM.Config.Cloudinit', 'VM.Config.CDROM')
  else if (/media=cdrom|^none/.test(value)) requireGuestPrivileges(call, 'VM.Config.CDROM')
  else requireGuestPrivileges(call, 'VM.Config.Disk')
}

const ofContainer: readonly (readonly [privilege: string, pattern: RegExp])[] = [
  ['VM.Config.CPU', /^(?:cores|cpuunits|cpulimit)$/],
  ['VM.Config.Disk', /^(?:rootfs|mp\d+)$/],
  ['VM.Config.Memory', /^(?:memory|swap)$/],
  ['VM.Config.Network', /^(?:net\d+|nameserver|searchdomain|hostname)$/],
]

interface Container {
  readonly before?: Config
  readonly unprivileged: boolean
}

/**
 * Throws unless the caller has the privilege that each changed container setting needs (pve-container: src/PVE/LXC.pm,
 * check_ct_modify_config_perm).
 */
export function requireContainerConfigPrivileges(
  call: ApiCall,
  set: Config,
  removed: readonly string[],
  { before = {}, unprivileged }: Container,
): void {
  if (call.authid === 'root@pam') return
  for (const [key, value] of [...Object.entries(set), ...removed.map((other): [string, null] => [other, null])]) {
    if (/^dev\d+$/.test(key)) throw permissionError('configuring device passthrough is only allowed for root@pam')
    if (key === 'hookscript') throw permissionError('changing the hookscript is only allowed for root@pam')
    if (key === 'features') needFeatureRight(call, String(before[key] ?? ''), String(value ?? ''), unprivileged)
    else requireGuestPrivileges(call, ofContainer.find(([, pattern]) => pattern.test(key))?.[0] ?? 'VM.Config.Options')
    if (/^net\d+$/.test(key))
      for (const card of [before[key], value])
        if (card !== null && card !== undefined) requireBridgeAccess(call, String(card))
    if (/^mp\d+$/.test(key) && /^(?:volume=)?\//.test(String(value ?? '')))
      throw permissionError('mount point type bind is only allowed for root@pam')
  }
}

function needFeatureRight(call: ApiCall, before: string, after: string, unprivileged: boolean): void {
  if (!unprivileged)
    throw permissionError('changing feature flags for privileged container is only allowed for root@pam')
  const rest = (text: string) =>
    text
      .split(',')
      .filter((part) => part !== '' && !part.startsWith('nesting='))
      .toSorted()
      .join(',')
  if (rest(before) !== rest(after))
    throw permissionError('changing feature flags (except nesting) is only allowed for root@pam')
  if (before !== after) requireGuestPrivileges(call, 'VM.Allocate')
}
