import type { GuestKind, InputOf, Repair, RunbookId } from '@steward/contracts'
import type { Values } from '../context.ts'
import { localizeLabel, type RepairLabel } from '../text.ts'

/** Repairs for a guest that runs but does not work. Each includes the reboot that its setting needs. */

type Guest = { vmid: number; kind: GuestKind }
type CardRepair = InputOf<'guest-repair-network'>
type BootRepair = InputOf<'guest-repair-boot'>

const plans =
  <Id extends RunbookId>(runbook: Id) =>
  (label: RepairLabel, input: InputOf<Id>, values: Values = {}): Repair[] => [
    { kind: 'plan', label: localizeLabel(label, values), runbook, input },
  ]
const card = plans('guest-repair-network')
const boot = plans('guest-repair-boot')
const config = plans('guest-config')
const disk = plans('guest-disk-options')

const resize = (label: 'set-memory' | 'set-cores', input: InputOf<'guest-config'>, reboot: boolean, values: Values) =>
  reboot ? config(`${label}-and-reboot`, { ...input, reboot }, values) : config(label, input, values)

export const connectCard = (vmid: number, key: string): Repair[] =>
  card('connect-card', { vmid, nic: key, connect: true }, { key })

export const replugCard = (vmid: number, key: string): Repair[] =>
  card('reconnect-card', { vmid, nic: key, replug: true }, { key })

export const setVlanTag = (vmid: number, key: string, tag: number | null): Repair[] =>
  tag === null
    ? card('remove-vlan-tag', { vmid, nic: key, vlan: null })
    : card('use-vlan', { vmid, nic: key, vlan: tag }, { tag })

export const setCardBridge = (vmid: number, key: string, bridge: string): Repair[] =>
  card('use-bridge', { vmid, nic: key, bridge }, { bridge })

export const setCardModel = (vmid: number, key: string, model: NonNullable<CardRepair['model']>): Repair[] =>
  card('use-model-and-reboot', { vmid, nic: key, model }, { model })

export const removeRateLimit = (vmid: number, key: string): Repair[] =>
  card('remove-rate-limit', { vmid, nic: key, removeRateLimit: true })

/** A VM gets its addresses from cloud-init, which only runs at boot. `key` is the card, such as `net0`. */
export function setCardAddress(
  { vmid, kind }: Guest,
  key: string,
  addresses: Pick<CardRepair, 'ip' | 'gw' | 'ip6' | 'gw6'>,
): Repair[] {
  const address = addresses.ip ?? addresses.ip6
  const value = address ?? addresses.gw ?? addresses.gw6
  if (!value) return []
  const label =
    address === undefined ? 'use-gateway' : address === 'manual' ? 'stop-asking-for-this-address' : 'use-address'
  const input = { vmid, nic: key.replace('ipconfig', 'net'), ...addresses }
  return card(kind === 'qemu' ? `${label}-and-reboot` : label, input, {
    value: { dhcp: 'DHCP', auto: 'SLAAC' }[value] ?? value,
  })
}

/** PVE writes a container's resolv.conf only when it starts. */
export const setNameserver = ({ vmid, kind }: Guest, address: string): Repair[] =>
  plans(kind === 'qemu' ? 'guest-cloudinit-settings' : 'guest-config')(
    'use-dns-server-and-reboot',
    { vmid, nameserver: address, reboot: true },
    { address },
  )

export const enableNestingAndReboot = (vmid: number): Repair[] =>
  plans('guest-features')('enable-nesting-and-reboot', { vmid, nesting: true, reboot: true })

export const removeCpuLimit = (vmid: number): Repair[] =>
  plans('guest-cpu-limit')('remove-cpu-limit', { vmid, limit: null })

export const removeDiskLimits = (vmid: number, key: string): Repair[] =>
  disk(
    'remove-disk-limits',
    { vmid, disk: key, mbps: null, mbpsRead: null, mbpsWrite: null, iops: null, iopsRead: null, iopsWrite: null },
    { key },
  )

export function limitDisk(vmid: number, name: string, key: string, mibPerSec: number): Repair[] {
  const limit = String(Math.max(1, Math.round(mibPerSec)))
  return disk('limit-guest', { vmid, disk: key, mbpsRead: limit, mbpsWrite: limit }, { name })
}

export const setGuestMemory = (vmid: number, mib: number, reboot: boolean): Repair[] =>
  resize('set-memory', { vmid, memory: mib }, reboot, { mib })

export const setMinimumMemory = (vmid: number, mib: number): Repair[] =>
  config('set-minimum-memory', { vmid, minMemory: mib }, { mib })

/** For a VM, `cores` counts per socket. A container takes them while it runs. */
export const setGuestCores = (vmid: number, cores: number, kind: GuestKind): Repair[] =>
  resize('set-cores', { vmid, cores }, kind === 'qemu', { cores })

export function setCpuType(vmid: number, type: NonNullable<BootRepair['cpuType']>, isBooted: boolean): Repair[] {
  const label = 'use-cpu-type-and-reboot'
  const input = { vmid, cpuType: type }
  return isBooted ? config(label, { ...input, reboot: true }, { type }) : boot(label, input, { type })
}

export const enableKvm = (vmid: number): Repair[] => config('enable-kvm-and-reboot', { vmid, kvm: true, reboot: true })

/** The form of a job is on the page of backups. */
export const limitBackupJob = (jobId: string): Repair[] => [
  {
    kind: 'page',
    label: localizeLabel('limit-backup-job'),
    path: `backups?edit=${encodeURIComponent(jobId)}`,
    runbook: 'backup-job-edit',
  },
]

export const bootFromDisk = (vmid: number, key: string): Repair[] =>
  boot('put-disk-first-and-reboot', { vmid, bootDisk: key }, { key })

export const setBootMemory = (vmid: number, mib: number): Repair[] =>
  boot('set-memory-and-reboot', { vmid, memory: mib }, { mib })

export const setFirmware = (vmid: number, bios: 'seabios' | 'ovmf'): Repair[] =>
  boot('use-firmware-and-reboot', { vmid, bios }, { name: bios === 'ovmf' ? 'UEFI' : 'SeaBIOS' })

export const disableSecureBoot = (vmid: number): Repair[] =>
  boot('turn-off-secure-boot-and-reboot', { vmid, disableSecureBoot: true })

export const setScsiController = (vmid: number, type: NonNullable<BootRepair['controller']>): Repair[] =>
  boot('use-controller-and-reboot', { vmid, controller: type }, { type })

export const attachDiskAsSata = (vmid: number, key: string): Repair[] =>
  boot('attach-disk-as-sata-and-reboot', { vmid, sataDisk: key }, { key })

export const attachUnusedDisk = (vmid: number, key: string): Repair[] =>
  boot('attach-disk-and-reboot', { vmid, attachDisk: key }, { key })

export const setWebPage = (vmid: number, url: string, host: string): Repair[] =>
  plans('guest-web-page')('link-to-host', { vmid, url }, { host })
