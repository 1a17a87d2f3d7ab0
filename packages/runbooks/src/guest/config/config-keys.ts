import type { GuestKind } from '@steward/contracts'
import type { Permission } from '../../define-runbook.ts'

type Right = Pick<Permission, 'privilege' | 'or'>
type Keys = readonly (readonly [right: Right, keys: RegExp])[]

/**
 * Options that runs may change, with the permission that PVE requires for each. Options that only root may set are left
 * out.
 */
const keys: Readonly<Record<GuestKind, Keys>> = {
  // qemu-server: src/PVE/API2/Qemu.pm, check_vm_modify_config_perm
  qemu: [
    [{ privilege: 'VM.Config.CPU' }, /^(cores|sockets|cpu|cpulimit|cpuunits|numa|vcpus)$/],
    [{ privilege: 'VM.Config.Memory' }, /^(memory|balloon|shares)$/],
    [{ privilege: 'VM.Config.Network' }, /^net\d{1,2}$/],
    [{ privilege: 'VM.Config.Disk' }, /^(boot|vmstatestorage|(scsi|virtio|sata|ide)\d{1,2})$/],
    [
      { privilege: 'VM.Config.HWType' },
      /^(acpi|hotplug|kvm|machine|scsihw|tablet|vga|watchdog|rng0|serial\d|usb\d{1,2}|hostpci\d{1,2})$/,
    ],
    [
      { privilege: 'VM.Config.Cloudinit', or: 'VM.Config.Network' },
      /^(ciuser|sshkeys|citype|ciupgrade|nameserver|searchdomain|ipconfig\d{1,2})$/,
    ],
    [{ privilege: 'VM.PowerMgmt' }, /^freeze$/],
    [
      { privilege: 'VM.Config.Options' },
      /^(agent|bios|description|localtime|name|onboot|ostype|protection|startdate|startup|tags)$/,
    ],
  ],
  // pve-container: src/PVE/LXC.pm, check_ct_modify_config_perm
  lxc: [
    [{ privilege: 'VM.Config.CPU' }, /^(cores|cpulimit|cpuunits)$/],
    [{ privilege: 'VM.Config.Memory' }, /^(memory|swap)$/],
    [{ privilege: 'VM.Config.Network' }, /^(hostname|nameserver|searchdomain|net\d{1,2})$/],
    [{ privilege: 'VM.Config.Disk' }, /^mp\d{1,3}$/],
    [
      { privilege: 'VM.Config.Options' },
      /^(cmode|console|description|onboot|ostype|protection|startup|tags|timezone|tty)$/,
    ],
  ],
}

/**
 * Options that a running guest applies at once (qemu-server: src/PVE/QemuServer.pm, fast_plug_option; pve-container:
 * src/PVE/LXC/Config.pm, vmconfig_hotplug_pending). Others may wait for its next start.
 */
const atOnce: Readonly<Record<GuestKind, RegExp>> = {
  qemu: /^(cpulimit|cpuunits|description|name|onboot|protection|shares|startup|tags|vmstatestorage|ciuser|cipassword|sshkeys|citype|ciupgrade|nameserver|searchdomain|ipconfig\d+|unused\d+)$/,
  lxc: /^(cores|cpulimit|cpuunits|description|hostname|memory|net\d+|onboot|protection|startup|swap|tags|unused\d+)$/,
}
export const appliesWhileRunning = (kind: GuestKind, key: string): boolean => atOnce[kind].test(key)

/** Disks are changed one option at a time, never by replacing the line. */
const drive = /^((scsi|virtio|sata|ide)\d{1,2}|mp\d{1,3})$/
/** Network cards and devices have their own forms, which keep the MAC address and may need root@pam. */
const hasForm = /^(net|usb|hostpci)\d+$/

/**
 * The permission that PVE requires; null for a key that this kind of guest does not have, or that runs may not change.
 */
export const privilegeForKey = (kind: GuestKind, key: string): Right | null =>
  keys[kind].find(([, form]) => form.test(key))?.[0] ?? null

export const isSettableKey = (key: string): boolean =>
  !drive.test(key) &&
  !hasForm.test(key) &&
  (privilegeForKey('qemu', key) !== null || privilegeForKey('lxc', key) !== null)
export const isDrive = (key: string): boolean => drive.test(key)
