import {
  isNetworkKey,
  isPveTrue,
  sortedNumberedKeys,
  parseBootOrder,
  parseDisks,
  parseNetwork,
  formatPveSize,
  type ConfigValues,
  type Disk,
  type GuestNetworkCard,
} from '@steward/pve-format'
import type { GuestKind } from '@steward/contracts'
import { fieldOf } from '../form/fields.ts'
import { guestOptionShape } from '../guest/config/config-options.ts'
import { isPlainOption, type DesiredGuest, type DesiredDisk, type DesiredNetwork } from './schema.ts'

export const networkOptions = [
  'name',
  'bridge',
  'tag',
  'firewall',
  'link_down',
  'rate',
  'mtu',
  'queues',
  'trunks',
  'ip',
  'gw',
  'ip6',
  'gw6',
] as const
export const diskOptions = ['discard', 'ssd', 'iothread', 'cache', 'backup', 'replicate'] as const
const flags = new Set<string>(['firewall', 'link_down', 'ssd', 'iothread', 'backup', 'replicate'])

/** The options that are set, with 1 and 0 as booleans. */
const readable = (names: readonly string[], options: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    names.flatMap((name) => {
      const text = options[name]
      return text === undefined ? [] : [[name, flags.has(name) ? isPveTrue(text) : text]]
    }),
  )

const networkOf = (kind: GuestKind, { model, mac, options }: GuestNetworkCard): DesiredNetwork => ({
  ...(kind === 'qemu' && model !== null && { model }),
  ...(mac !== null && { mac }),
  ...readable(networkOptions, options),
})

const diskOf = ({ role, volume, size, options }: Disk): DesiredDisk => ({
  volume,
  // A directory without a size limit gets no `size`.
  ...(size !== null && size > 0 && { size: formatPveSize(size) }),
  ...(role === 'mount' && { path: options['mp'] ?? '' }),
  ...readable(diskOptions, options),
})

const holdsData = ({ role }: Disk) => role === 'disk' || role === 'root' || role === 'mount'

/** The editable state of a guest, read from its configuration for the next start. Passwords and keys are left out. */
export function guestDocumentOf(kind: GuestKind, config: ConfigValues, node: string): DesiredGuest {
  const now = (name: keyof typeof guestOptionShape) => fieldOf(guestOptionShape[name])?.current?.(config) ?? ''
  const figure = (name: keyof typeof guestOptionShape) => (now(name) === '' ? undefined : Number(now(name)))
  const order = kind === 'qemu' ? parseBootOrder(config['boot']) : null
  const disks = parseDisks(config)
  const cds = disks.filter(({ role }) => role === 'cdrom')
  const state: DesiredGuest = {
    name: String(now('name')) || undefined,
    node,
    description: config['description'] ?? '',
    tags: String(now('tags')).split(' ').filter(Boolean),
    cores: figure('cores'),
    ...(kind === 'qemu' && { sockets: figure('sockets') }),
    memory: figure('memory'),
    ...(kind === 'lxc' && { swap: figure('swap') }),
    onboot: now('onboot') === true,
    protection: now('protection') === true,
    ...(kind === 'qemu' && { agent: now('agent') === true }),
    ...(order !== null && { boot: order }),
    networks: Object.fromEntries(
      sortedNumberedKeys(config, /^net\d+$/)
        .filter(isNetworkKey)
        .map((key) => [key, networkOf(kind, parseNetwork(key, config[key] ?? ''))]),
    ),
    disks: Object.fromEntries(disks.filter(holdsData).map((disk) => [disk.key, diskOf(disk)])),
    ...(kind === 'qemu' && { cdroms: Object.fromEntries(cds.map(({ key, volume }) => [key, volume])) }),
    options: Object.fromEntries(
      Object.entries(config)
        .filter(([key]) => isPlainOption(key))
        .toSorted(([a], [b]) => (a < b ? -1 : 1)),
    ),
  }
  return { ...state, digest: digestOf(JSON.stringify(state)) }
}

/** 64-bit FNV-1a. PVE's own digest also changes with a lock or a snapshot, which are not in the document. */
function digestOf(text: string): string {
  let hash = 0xcbf29ce484222325n
  for (const sign of text) hash = BigInt.asUintN(64, (hash ^ BigInt(sign.codePointAt(0) ?? 0)) * 0x100000001b3n)
  return hash.toString(16).padStart(16, '0')
}
