import type { GuestAccess, GuestKind } from '@steward/contracts'
import { findImage, parseTemplateNotes } from '@steward/images'
import {
  configuredMemoryMib,
  decodeSshKeys,
  isPveTrue,
  isSettingEnabled,
  parseDisks,
  parseNetworks,
  parseProperty,
  staticIpsOf,
  systemDisk,
  type ConfigValues,
} from '@steward/pve-format'

export type GuestSetup = Pick<GuestAccess, 'user' | 'signIn' | 'keys' | 'installer' | 'settings'> & {
  /** It has a network card that is plugged in. A restored copy has none, and its address belongs to the original. */
  isConnected: boolean
}

/** The name goes into a command that users paste into their shell. */
const safeUser = /^\w[\w.-]*$/

/**
 * What a guest's configuration says about reaching it. PVE does not store a container's keys, so `containerKeys` are
 * those that it was created with; null if they are not known.
 */
export function readGuestSetup(
  kind: GuestKind,
  values: ConfigValues,
  containerKeys: readonly string[] | null,
): GuestSetup {
  const disks = parseDisks(values)
  const cards = parseNetworks(values)
  const hasCloudInit = disks.some(({ role }) => role === 'cloudinit')
  // A user-data file replaces PVE's user and keys.
  const usesPveAccount = hasCloudInit && !('user' in parseProperty(values['cicustom'] ?? '').options)
  const image = findImage(parseTemplateNotes(values['description'] ?? '')?.image ?? '')
  const user = kind === 'lxc' ? 'root' : usesPveAccount ? (values['ciuser'] ?? image?.user ?? '') : ''
  const keys = usesPveAccount ? decodeSshKeys(values['sshkeys']).split('\n').filter(Boolean) : (containerKeys ?? [])
  const hasPassword = usesPveAccount ? 'cipassword' in values : containerKeys !== null
  const system = disks.find(({ key }) => key === systemDisk(values))
  const iso = disks.flatMap(({ key }) => /:iso\/([^,]+)/.exec(values[key] ?? '')?.[1] ?? [])
  const memoryMib = Number(configuredMemoryMib(values))
  const cores = Number(values['cores'] ?? (kind === 'qemu' ? 1 : 0)) * Number(values['sockets'] ?? 1)
  return {
    isConnected: cards.some(({ options }) => !isPveTrue(options['link_down'])),
    user: safeUser.test(user) ? user : null,
    signIn: keys.length > 0 ? 'key' : hasPassword ? 'password' : 'unknown',
    keys: keys.flatMap((key) => /AAAA\S+\s+(.+)/.exec(key.trim())?.[1] ?? []),
    installer: hasCloudInit ? null : (iso.find((file) => !file.startsWith('virtio-win')) ?? null),
    settings: {
      image: image?.name ?? null,
      isWindows: values['ostype']?.startsWith('w') ?? false,
      isLinked: /base(?:vol)?-\d+-[^,]*\//.test(values[system?.key ?? ''] ?? ''),
      cores: cores > 0 ? cores : null,
      memoryBytes: memoryMib > 0 ? memoryMib * 1024 ** 2 : null,
      disk: system?.storage && system.size ? { storage: system.storage, bytes: system.size } : null,
      bridge: cards[0]?.bridge ?? null,
      hasStaticAddress: staticIpsOf(values).length > 0,
      gateway: parseProperty(values[kind === 'lxc' ? 'net0' : 'ipconfig0'] ?? '').options['gw'] ?? null,
      startsAtBoot: isSettingEnabled(values, 'onboot'),
    },
  }
}
