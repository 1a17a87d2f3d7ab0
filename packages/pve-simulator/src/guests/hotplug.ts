import { isRunning, parseDrive, type Config, type Guest } from '../world/guest.ts'

/** Settings that do not affect the QEMU process (qemu-server: src/PVE/QemuServer.pm, fast_plug_option). */
const ofFile =
  /^(?:description|hookscript|lock|migrate_downtime|migrate_speed|name|onboot|protection|shares|startup|tags|vmstatestorage|cicustom|cipassword|citype|ciuser|ciupgrade|nameserver|searchdomain|sshkeys|ipconfig\d+|unused\d+)$/
const limits = /^(?:cpuunits|cpulimit)$/
const drive = /^(?:scsi|virtio|sata|ide|efidisk|tpmstate)\d+$/
/** The options of a drive that need a restart (vmconfig_update_disk). */
const ofStart = ['aio', 'discard', 'iothread', 'queues', 'product', 'cache', 'ssd', 'vendor', 'ro']

/**
 * Whether a change applies to a guest at once, rather than at its next start (qemu-server: src/PVE/QemuServer.pm,
 * vmconfig_hotplug_pending). A `value` of null removes the option.
 */
export function canHotplugChange(guest: Guest, key: string, value: Config[string] | null): boolean {
  if (!isRunning(guest)) return true
  if (guest.type === 'lxc') return containerTakes(guest, key, value)
  const before = guest.config[key]
  if (ofFile.test(key) || limits.test(key)) return true
  const plugs = String(guest.config.hotplug ?? 'network,disk,usb')
  const can = (what: string) => plugs === '1' || plugs.includes(what)
  if (/^net\d+$/.test(key)) return can('network')
  if (/^usb\d+$/.test(key)) return can('usb') && /^(?:l26|win(?:8|10|11))/.test(String(guest.config.ostype ?? ''))
  if (key === 'agent') return value !== null && before !== undefined && ofAgent(before) === ofAgent(value)
  if (key === 'balloon') return value !== null && (Number(value) === 0) === (Number(before ?? 1) === 0)
  return drive.test(key) && driveTakes(key, before, value) && can('disk')
}

/** The agent's options that need a restart (vmconfig_update_agent). */
const ofAgent = (value: Config[string]): string =>
  String(value)
    .replace(/^enabled=/, '')
    .split(',')
    .filter((part) => !part.startsWith('fstrim_cloned_disks='))
    .join(',')

function driveTakes(key: string, before: Config[string] | undefined, value: Config[string] | null): boolean {
  if (value === null) return /^(?:scsi|virtio)/.test(key)
  if (before === undefined) return /^(?:scsi|virtio)/.test(key)
  if (/^(?:efidisk|tpmstate)/.test(key)) return false
  const [old, wanted] = [parseDrive(key, before), parseDrive(key, value)]
  if (old.cdrom) return true
  if (old.volid !== wanted.volid) return true
  const option = (text: string, name: string) => new RegExp(`(?:^|,)${name}=([^,]+)`).exec(text)?.[1]
  return ofStart.every((name) => option(old.options, name) === option(wanted.options, name))
}

/**
 * Whether a change applies to a running container immediately (pve-container: src/PVE/LXC/Config.pm,
 * vmconfig_hotplug_pending).
 */
function containerTakes(guest: Guest, key: string, value: Config[string] | null): boolean {
  if (/^(?:description|onboot|startup|protection|hostname|hookscript|cores|tags|lock)$/.test(key)) return true
  if (/^(?:swap|cpulimit|cpuunits|net\d+|unused\d+)$/.test(key)) return true
  if (key === 'memory') return value !== null
  return /^mp\d+$/.test(key) && value !== null && guest.config[key] === undefined
}
