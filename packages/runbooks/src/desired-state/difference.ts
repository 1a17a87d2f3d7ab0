import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import {
  parseBootOrder,
  parseNetwork,
  parseSize,
  printBootOrder,
  printProperty,
  withOption,
  type ConfigValues,
} from '@steward/pve-format'
import { noChange, type ConfigChange, type ChangeReadings } from '../guest/config/config-change.ts'
import { isDrive } from '../guest/config/config-keys.ts'
import { applyGuestOptions } from '../guest/config/config-options.ts'
import { isCdrom, driveOptionOf } from '../shared/guest/drive-line.ts'
import { defaultCardModel } from '../hardware/network.ts'
import { say } from '../say.ts'
import type { DesiredGuest, DesiredDisk, DesiredNetwork } from './schema.ts'
import { diskOptions, networkOptions, guestDocumentOf } from './state.ts'

/** A setting of the document that cannot be applied. `at` is its path, with dots. */
export type RefusedSetting = { at: string; says: TranslatableMessage }
export type NewDisk = { slot: string; storage: string; gib: number; line: string }
export type DesiredStateDifference = {
  change: ConfigChange
  grow: readonly { disk: string; gib: number }[]
  add: readonly NewDisk[]
  /** The new boot order in PVE's format; null if it does not change. */
  order: string | null
  /** Settings that are not in a configuration, or that this run cannot change. */
  refused: readonly RefusedSetting[]
}

const gibibyte = 1024 ** 3
const isEqual = (first: unknown, other: unknown): boolean => JSON.stringify(first) === JSON.stringify(other)

/** The changes that bring a guest to the state in the document. Settings that the document leaves out do not change. */
export function diffDesiredState(
  { kind, node }: { kind: GuestKind; node: string },
  config: ConfigValues,
  wanted: DesiredGuest,
): DesiredStateDifference {
  const now = guestDocumentOf(kind, config, node)
  const disks = diskDifference(kind, config, now.disks ?? {}, wanted.disks)
  const networks = networkLines({ kind, config, now: now.networks ?? {} }, wanted.networks)
  const cds = cdLines(config, now.cdroms ?? {}, wanted.cdroms)
  const plain = Object.entries(wanted.options ?? {}).filter(([key, text]) => text !== (config[key] ?? ''))
  const lines: Record<string, string | null> = {
    ...networks,
    ...cds,
    ...Object.fromEntries(plain.map(([key, text]) => [key, text === '' ? null : text])),
    ...(wanted.description !== undefined && { description: wanted.description === '' ? null : wanted.description }),
  }
  const { refused, drives, removed, ...others } = disks
  const set = Object.entries(lines).flatMap(([key, line]): [string, string][] => (line === null ? [] : [[key, line]]))
  const gone = Object.keys(lines).filter((key) => lines[key] === null && config[key] !== undefined)
  const there = { ...config, ...Object.fromEntries([...set, ...others.add.map(({ slot }) => [slot, ''])]) }
  const lost = new Set([...gone, ...removed])
  const order = orderOf(
    config,
    wanted.boot,
    Object.keys(cds).some((key) => config[key] === undefined),
  )
  // A device that is missing already only matters if the order is written.
  const missing = (wanted.boot ?? []).filter(
    (device) => lost.has(device) || (order !== null && there[device] === undefined),
  )
  const files = Object.keys(cds).filter((key) => isFileOfNode(wanted.cdroms?.[key] ?? ''))
  return {
    change: applyGuestOptions(
      {
        ...noChange,
        ...changedOptions(now, wanted),
        set: Object.fromEntries(set),
        remove: [...gone, ...removed],
        drives,
      },
      config,
      kind,
    ),
    ...others,
    order,
    refused: [
      ...(wanted.node !== undefined && wanted.node !== node
        ? [{ at: 'node', says: say('wanted.node', { node }) }]
        : []),
      ...refused,
      ...files.map((key) => ({ at: `cdroms.${key}`, says: say('wanted.iso') })),
      ...missing.map((device) => ({
        at: `boot.${wanted.boot?.indexOf(device) ?? 0}`,
        says: say('wanted.no-device', { device }),
      })),
    ],
  }
}

const isFileOfNode = (volume: string): boolean => volume.startsWith('/') && !/^\/dev\/(sr\d+|cdrom|dvd)$/.test(volume)

const optionNames = ['name', 'cores', 'sockets', 'memory', 'swap', 'tags', 'onboot', 'protection', 'agent'] as const

/** Keeps only the options that differ, because PVE leaves defaults out of its file. */
const changedOptions = (now: DesiredGuest, wanted: DesiredGuest): Pick<DesiredGuest, (typeof optionNames)[number]> =>
  Object.fromEntries(
    optionNames.flatMap((name) =>
      wanted[name] === undefined || isEqual(wanted[name], now[name]) ? [] : [[name, wanted[name]]],
    ),
  )

/** PVE adds a new CD drive to the boot order, so the order may have to be written again. */
function orderOf(config: ConfigValues, boot: readonly string[] | undefined, newDrive: boolean): string | null {
  if (boot === undefined) return null
  return newDrive || !isEqual(boot, parseBootOrder(config['boot'])) ? printBootOrder(boot) : null
}

type Networks = NonNullable<DesiredGuest['networks']>
/** A network card whose line only differs in spelling would be unplugged from a running guest. */
function networkLines(
  { kind, config, now }: { kind: GuestKind; config: ConfigValues; now: Networks },
  wanted: Networks | undefined,
): Record<string, string | null> {
  if (!wanted) return {}
  const gone = Object.keys(config).filter((key) => /^net\d+$/.test(key) && wanted[key] === undefined)
  return {
    ...Object.fromEntries(gone.map((key) => [key, null])),
    ...Object.fromEntries(
      Object.entries(wanted).flatMap(([key, listed]) => {
        const there = now[key]
        const network = there ? withoutOrphanedGateways(listed) : { ...newCardDefaults(kind, config), ...listed }
        const isSame = there !== undefined && isEqual(sorted({ ...there, ...network }), sorted(there))
        return isSame ? [] : [[key, networkLine(kind, key, config[key], network)]]
      }),
    ),
  }
}

/** Those of the form for a new card. */
const newCardDefaults = (kind: GuestKind, config: ConfigValues): DesiredNetwork => ({
  firewall: true,
  ...(kind === 'lxc' ? { ip: 'dhcp' } : { model: defaultCardModel(config) }),
})

/** A gateway belongs to a static address, and would override the one from DHCP. */
function withoutOrphanedGateways(network: DesiredNetwork): DesiredNetwork {
  const endsStatic = (ip: string | null | undefined) => ip !== undefined && !ip?.includes('/')
  return { ...(endsStatic(network.ip) && { gw: null }), ...(endsStatic(network.ip6) && { gw6: null }), ...network }
}

const sorted = (network: DesiredNetwork | undefined) =>
  Object.entries({ ...network, mac: network?.mac?.toUpperCase() })
    .filter(([, value]) => value !== undefined && value !== null)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))

/**
 * Options that the document does not contain stay in the line. Without a MAC address, the card keeps its own, or PVE
 * creates one.
 */
function networkLine(kind: GuestKind, key: string, line: string | undefined, wanted: DesiredNetwork): string {
  const now = line === undefined ? null : parseNetwork(key, line)
  const mac = wanted.mac?.toUpperCase() ?? now?.mac ?? null
  const base =
    kind === 'qemu'
      ? cardLine(now, mac, wanted.model)
      : withOption(line ?? `name=eth${key.slice(3)},type=veth`, 'hwaddr', mac)
  const names = networkOptions.filter((name) => kind === 'lxc' || name !== 'name')
  return names.reduce((made, name) => {
    const value = wanted[name]
    return value === undefined ? made : withOption(made, name, toText(value))
  }, base)
}

function cardLine(now: ReturnType<typeof parseNetwork> | null, mac: string | null, wanted: string | undefined): string {
  const model = wanted ?? now?.model ?? 'virtio'
  const { [now?.model ?? '']: _, model: _model, macaddr: _mac, ...options } = now?.options ?? {}
  return printProperty(
    mac === null ? { first: model, options } : { first: null, options: { [model]: mac, ...options } },
  )
}

const toText = (value: string | boolean | null): string | null =>
  typeof value === 'boolean' ? (value ? '1' : '0') : value

type Drives = NonNullable<DesiredGuest['cdroms']>
function cdLines(config: ConfigValues, now: Drives, wanted: Drives | undefined): Record<string, string | null> {
  if (!wanted) return {}
  return {
    ...Object.fromEntries(Object.keys(now).flatMap((key) => (wanted[key] === undefined ? [[key, null]] : []))),
    ...Object.fromEntries(
      Object.entries(wanted).flatMap(([key, volume]) =>
        now[key] === volume || (config[key] !== undefined && now[key] === undefined)
          ? []
          : [[key, `${volume},media=cdrom`]],
      ),
    ),
  }
}

type Disks = NonNullable<DesiredGuest['disks']>
type DiskDifference = Pick<DesiredStateDifference, 'grow' | 'add' | 'refused'> & {
  drives: ConfigChange['drives']
  removed: string[]
}

function diskDifference(kind: GuestKind, config: ConfigValues, now: Disks, wanted: Disks | undefined): DiskDifference {
  const found: DiskDifference = { grow: [], add: [], refused: [], drives: [], removed: [] }
  if (!wanted) return found
  const each = Object.entries(wanted).map(([key, disk]) => {
    const there = now[key]
    return there ? changedDisk(key, there, disk) : newDisk(kind, key, config, disk)
  })
  const gone = Object.keys(now).filter((key) => wanted[key] === undefined)
  return {
    grow: each.flatMap(({ grow = [] }) => grow),
    add: each.flatMap(({ add = [] }) => add),
    drives: each.flatMap(({ drives = [] }) => drives),
    refused: [
      ...each.flatMap(({ refused = [] }) => refused),
      ...(gone.includes('rootfs') ? [{ at: 'disks', says: say('hardware.root') }] : []),
    ],
    removed: gone.filter((key) => key !== 'rootfs'),
  }
}

function changedDisk(key: string, now: DesiredDisk, wanted: DesiredDisk): Partial<DiskDifference> {
  const refuse = (name: string, says: TranslatableMessage): Partial<DiskDifference> => ({
    refused: [{ at: `disks.${key}.${name}`, says }],
  })
  const storage = now.volume?.split(':')[0] ?? ''
  if (wanted.volume !== undefined && wanted.volume !== now.volume)
    return refuse('volume', say('wanted.volume', { disk: key }))
  if (wanted.storage !== undefined && wanted.storage !== storage)
    return refuse('storage', say('wanted.storage', { disk: key }))
  if (wanted.path !== undefined && wanted.path !== now.path) return refuse('path', say('wanted.path', { disk: key }))
  const [size, before] = [parseSize(wanted.size), parseSize(now.size)]
  if (size !== null && size !== before) {
    if (before === null || size < before)
      return refuse('size', say('wanted.shrink', { disk: key, size: now.size ?? '?' }))
    if (size % gibibyte !== 0) return refuse('size', say('wanted.whole-gib'))
  }
  return {
    grow: size === null || size === before ? [] : [{ disk: key, gib: size / gibibyte }],
    drives: diskOptions.flatMap((option) => {
      const value = wanted[option]
      return value === undefined || value === (now[option] ?? null)
        ? []
        : [{ drive: key, option, value: toText(value) }]
    }),
  }
}

function newDisk(kind: GuestKind, slot: string, config: ConfigValues, disk: DesiredDisk): Partial<DiskDifference> {
  const refuse = (name: string, says: TranslatableMessage): Partial<DiskDifference> => ({
    refused: [{ at: `disks.${slot}${name}`, says }],
  })
  const fits = kind === 'lxc' ? /^mp\d+$/ : /^(scsi|virtio|sata|ide)\d+$/
  if (!fits.test(slot) || config[slot] !== undefined) return refuse('', say('wanted.slot', { disk: slot }))
  if (disk.volume !== undefined) return refuse('.volume', say('wanted.other-slot', { disk: slot }))
  const bytes = parseSize(disk.size) ?? 0
  if (disk.storage === undefined || bytes === 0) return refuse('', say('wanted.new-disk'))
  if (bytes % gibibyte !== 0) return refuse('.size', say('wanted.whole-gib'))
  if (kind === 'lxc' && !disk.path?.startsWith('/')) return refuse('', say('hardware.path-rule'))
  const gib = bytes / gibibyte
  // PVE leaves a mount point out of backups by default.
  const given = { ...(kind === 'lxc' && { backup: true }), ...disk }
  const options = diskOptions.flatMap((name) => {
    const text = toText(given[name] ?? null)
    return text === null ? [] : [[name, text]]
  })
  const line = printProperty({
    first: `${disk.storage}:${gib}`,
    options: { ...(kind === 'lxc' && { mp: disk.path ?? '' }), ...Object.fromEntries(options) },
  })
  return { add: [{ slot, storage: disk.storage, gib, line }] }
}

const atOnce: Readonly<Record<GuestKind, RegExp>> = {
  qemu: /^(name|description|tags|onboot|protection|shares|vmstatestorage|balloon|cpuunits|cpulimit|tablet|hotplug|net\d+|ci\w+|ipconfig\d+|nameserver|searchdomain)$/,
  lxc: /^(hostname|description|tags|onboot|protection|memory|swap|cores|cpulimit|cpuunits|net\d+|nameserver|searchdomain)$/,
}

/**
 * The changed lines that a guest only applies when it starts (qemu-server: src/PVE/QemuServer.pm,
 * vmconfig_hotplug_pending).
 */
export const keysNeedingRestart = (
  kind: GuestKind,
  { before, wanted }: Pick<ChangeReadings, 'before' | 'wanted'>,
  config: ConfigValues,
): string[] =>
  Object.keys(wanted).filter((key) =>
    kind === 'qemu' && isDrive(key)
      ? driveWaits(key, before[key] ?? null, wanted[key] ?? null)
      : !atOnce[kind].test(key) && !(key === 'memory' && /memory/.test(config['hotplug'] ?? '')),
  )

/** The image in a CD drive changes at once; IDE and SATA drives cannot be hot-plugged. */
function driveWaits(key: string, from: string | null, to: string | null): boolean {
  if (from === null || to === null) return /^(ide|sata)/.test(key)
  const fixed = ['discard', 'iothread', 'cache', 'ssd']
  return !isCdrom(to) && fixed.some((option) => driveOptionOf(from, option) !== driveOptionOf(to, option))
}
