import type { GuestKind, RunCheck, RunImpact, RunLock, TranslatableMessage } from '@steward/contracts'
import { configuredMemoryMib, parseProperty, normalizeAddress, type ConfigValues } from '@steward/pve-format'
import { listChecks, noImpact, inform, warn, type NextRun, type Permission } from '../../define-runbook.ts'
import type { ConfigNow, GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { addressChecks, addressLocks, readAddressConflicts, type AddressReadings } from '../clone/addresses.ts'
import { renameHostnameNotice } from '../clone/hostname.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../../shared/guest/checks.ts'
import { readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'
import {
  readingsOfChange,
  impossibleChecks,
  changesNothing,
  lineWarnings,
  permissionsForChange,
  linesAtNextStart,
  noChange,
  type ConfigChange,
  type ChangeReadings,
  type ConfigLineChanges,
} from './config-change.ts'
import { appliesWhileRunning } from './config-keys.ts'
import { balloonChecks, hotplugChecks } from '../../shared/guest/memory.ts'
import { deviceProblemChecks, readNetworkCardProblems, type DeviceProblem } from '../../shared/guest/network-devices.ts'
import { activeCpuChecks } from '../../shared/guest/processors.ts'
import { configKeysInUse } from './slots.ts'

export type ConfigReadings = GuestReadings &
  ChangeReadings & {
    memoryFree: number | null
    /** The number of CPUs of the guest's node. */
    cpus: number | null
    /** The future host name of a guest that is renamed. */
    hostname: TranslatableMessage | null
    /** Who already uses a new static address; null if the change sets none. */
    addresses: AddressReadings | null
    /** Network cards that the node could not connect after the change. */
    cards: DeviceProblem[]
    /** The memory settings of a VM after the change. */
    memoryAfter: ConfigValues
    cpusAfter: ConfigValues
    /** Reasons why a VM may no longer start or boot. */
    machine: DeviceProblem[]
    /** The user may not write the boot order that the change shortens. */
    losesBootOrder?: true
  }

/** The readings of a configuration change that version 1 may lack, and that a missing guest does not have. */
export const configReadingDefaults = {
  cpus: null,
  addresses: null,
  cards: [],
  memoryAfter: {},
  cpusAfter: {},
  machine: [],
} satisfies Partial<ConfigReadings>

/** The permissions for the keys that a change of a configuration writes. */
export function configPermissions(_: unknown, readings: ConfigReadings): readonly Permission[] {
  return readings.guest ? permissionsForChange(readings.guest, readings) : []
}

export const configLocks = (_: unknown, readings: ConfigReadings): readonly RunLock[] =>
  addressLocks(newAddresses(readings))

export function configImpact(_: unknown, { guest, wanted }: ConfigReadings): RunImpact {
  const mayWait =
    guest?.status === 'running' && Object.keys(wanted).some((key) => !appliesWhileRunning(guest.kind, key))
  return { ...noImpact, says: mayWait ? say('config.may-wait') : null }
}

export const rebootIfPending = (
  { vmid }: { vmid: number },
  { guest }: GuestReadings,
  remarks: ReadonlySet<string>,
): NextRun[] => (remarks.has('config.waits') ? suggestReboot(vmid, guest) : [])

/** `next`: the lines at the next start. `taken`: the keys in use. A guest that does not exist is an empty VM. */
export type GuestConfig = {
  readings: GuestReadings
  guest: GuestNow | null
  kind: GuestKind
  now: ConfigNow
  next: ConfigValues
  taken: ConfigValues
}

export async function readGuestConfig(vmid: number, pve: PveReader): Promise<GuestConfig> {
  const readings = await readGuest(vmid, pve)
  const { guest } = readings
  const now = guest ? await pve.guest.config(guest) : { digest: '', values: {}, pending: {} }
  return { readings, guest, kind: guest?.kind ?? 'qemu', now, next: linesAtNextStart(now), taken: configKeysInUse(now) }
}

/** Reads what the checks of this change need. */
export async function readConfigChange(
  { readings, guest, kind, now: config, next }: GuestConfig,
  requested: Partial<ConfigChange>,
  pve: PveReader,
): Promise<ConfigReadings> {
  const defaults = { ...readings, ...configReadingDefaults, memoryFree: null, hostname: null }
  if (!guest) return { ...defaults, ...readingsOfChange(kind, config, noChange) }
  const node = (await pve.cluster.nodes()).find((candidate) => candidate.name === guest.node)
  const change = { ...noChange, ...requested }
  const { tags } = change.set
  const set = { ...change.set, ...(tags !== undefined && { tags: await pve.cluster.storedTags(tags) }) }
  const lines = readingsOfChange(kind, config, { ...change, set })
  // Otherwise PVE would refuse the whole undo to a user who may only change network cards.
  const losesBootOrder = lines.boot !== undefined && !pve.may(`/vms/${guest.vmid}`, 'VM.Config.Disk')
  if (losesBootOrder) delete lines.boot
  const after = kind === 'qemu' ? { ...next, ...lines.wanted } : {}
  const fixed = newAddresses(lines)
  const name = lines.wanted[kind === 'qemu' ? 'name' : 'hostname'] ?? guest.name
  return {
    ...defaults,
    ...lines,
    ...(losesBootOrder && { losesBootOrder }),
    memoryFree: node?.memoryFree ?? null,
    cpus: node?.cpus ?? null,
    memoryAfter: settingsOf(memoryKeys, after),
    cpusAfter: settingsOf(cpuKeys, after),
    hostname: name === guest.name ? null : renameHostnameNotice(name, kind, config.values),
    addresses: fixed.length > 0 ? await readAddressConflicts(fixed, pve, guest.vmid) : null,
    cards: changesNothing(lines) ? [] : await readNetworkCardProblems(lines.wanted, guest, pve),
  }
}

const newAddresses = ({ wanted, before }: Pick<ChangeReadings, 'wanted' | 'before'>): string[] =>
  staticAddressesIn(wanted).filter((address) => !staticAddressesIn(before).includes(address))

/**
 * The static IP addresses in these lines. A VM has them in its cloud-init settings, a container in its network cards.
 */
export const staticAddressesIn = (lines: ConfigLineChanges): string[] =>
  Object.entries(lines).flatMap(([key, line]) => {
    if (!/^(ipconfig|net)\d+$/.test(key)) return []
    const { ip, ip6 } = parseProperty(line ?? '').options
    return [ip, ip6].flatMap((address) => (normalizeAddress(address) === null ? [] : (address ?? [])))
  })

export const configChecks = (readings: ConfigReadings): RunCheck[] =>
  listChecks(
    editableGuestChecks(readings),
    Object.keys(readings.wanted).some(isHotplugged) && qemuRespondsChecks(readings),
    impossibleChecks(readings),
    changesNothing(readings) && inform('same', say('config.same')),
    lineWarnings(readings),
    readings.losesBootOrder && { ...warn('boot-order', say('config.boot-not-undone')), advisory: true },
    memoryCheck(readings),
    memorySettingChecks(readings),
    coresCheck(readings),
    cpuSettingChecks(readings),
    deviceProblemChecks(readings.machine),
    // Only new host keys are a risk.
    readings.hostname && (readings.hostname.key === 'rename.cloud-init' ? warn : inform)('hostname', readings.hostname),
    readings.addresses && addressChecks(readings.addresses),
    deviceProblemChecks(readings.cards, readings.guest?.status === 'running'),
  )

/** Whether PVE hot-plugs this key into a running VM's QEMU. */
const isHotplugged = (key: string): boolean =>
  /^(?:(?:net|ide|sata|scsi|virtio|usb)\d+|balloon|vcpus|tablet)$/.test(key)

const memoryKeys = ['memory', 'balloon', 'hotplug', 'numa', 'hugepages', 'sockets']
const cpuKeys = ['cores', 'sockets', 'vcpus']
const settingsOf = (keys: readonly string[], lines: ConfigLineChanges): ConfigValues =>
  Object.fromEntries(keys.flatMap((key) => (lines[key] ? [[key, lines[key]]] : [])))

const memorySettingChecks = ({ wanted, memoryAfter }: ConfigReadings): RunCheck[] =>
  listChecks(
    (wanted['memory'] || wanted['balloon']) && balloonChecks(memoryAfter),
    memoryKeys.some((key) => key in wanted) && hotplugChecks(memoryAfter).map(({ id, says }) => warn(id, says)),
  )

const cpuSettingChecks = ({ wanted, cpusAfter }: ConfigReadings): RunCheck[] =>
  cpuKeys.some((key) => key in wanted) ? activeCpuChecks(cpusAfter).map(({ id, says }) => warn(id, says)) : []

/**
 * Warns if the node lacks the additional memory. Configurations give memory in MiB, the usage of guests and nodes in
 * bytes.
 */
function memoryCheck({ guest, wanted, memoryFree }: ConfigReadings): RunCheck[] {
  const memory = Number(configuredMemoryMib({ memory: wanted['memory'] ?? '0' })) * 1024 * 1024
  if (!guest || !(memory > guest.memory) || guest.status !== 'running') return []
  if (memoryFree === null)
    return [{ ...warn('memory', say('config.memory-unchecked', { node: guest.node })), unchecked: true }]
  return memory - guest.memory > memoryFree ? [warn('memory', say('config.memory-tight', { node: guest.node }))] : []
}

/** Warns about more cores than the node has. PVE accepts the number now, but would refuse the VM's next start. */
function coresCheck({ guest, before, wanted, cpus }: ConfigReadings): RunCheck[] {
  if (guest?.kind !== 'qemu' || !cpus) return []
  const now = { ...before, ...wanted }
  if (!('cores' in wanted) && !('sockets' in wanted)) return []
  const cores = Number(now['cores'] ?? 1) * Number(now['sockets'] ?? 1)
  return cores > cpus ? [warn('cores', say('config.too-many-cores', { node: guest.node, cores, cpus }))] : []
}

/** Suggests rebooting a running guest. A reboot through PVE creates a new process, which applies pending changes. */
export const suggestReboot = (vmid: number, guest: GuestNow | null): NextRun[] =>
  guest?.status === 'running'
    ? [
        {
          runbook: 'guest-power',
          input: { vmid, action: 'reboot' },
          title: say('power.title-reboot', guestTitleParams(vmid, guest)),
        },
      ]
    : []
