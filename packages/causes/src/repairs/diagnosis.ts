import type { GuestKind, InputOf, Repair, RunbookId } from '@steward/contracts'
import type { Values } from '../context.ts'
import { localize, type Translations } from '../text.ts'

/** Repairs for a guest that runs but does not work. Each includes the reboot that its setting needs. */

type Guest = { vmid: number; kind: GuestKind }
type CardRepair = InputOf<'guest-repair-network'>
type BootRepair = InputOf<'guest-repair-boot'>

const plans =
  <Id extends RunbookId>(runbook: Id) =>
  (label: Translations, input: InputOf<Id>, values: Values = {}): Repair[] => [
    { kind: 'plan', label: localize(label, values), runbook, input },
  ]
const card = plans('guest-repair-network')
const boot = plans('guest-repair-boot')
const config = plans('guest-config')
const disk = plans('guest-disk-options')

const andReboot = ([en, zh]: Translations): Translations => [
  `${en} and reboot`,
  `${zh}${/[\w}]$/.test(zh) ? ' ' : ''}并重启`,
]
const configAndReboot: typeof config = (label, input, values) =>
  config(andReboot(label), { ...input, reboot: true }, values)
const resize = (reboot: boolean) => (reboot ? configAndReboot : config)

export const connectCard = (vmid: number, key: string): Repair[] =>
  card(['Connect {{key}}', '连接 {{key}}'], { vmid, nic: key, connect: true }, { key })

export const replugCard = (vmid: number, key: string): Repair[] =>
  card(['Reconnect {{key}} to its bridge', '将 {{key}} 重新接入网桥'], { vmid, nic: key, replug: true }, { key })

export const setVlanTag = (vmid: number, key: string, tag: number | null): Repair[] =>
  tag === null
    ? card(['Remove VLAN tag', '移除 VLAN 标签'], { vmid, nic: key, vlan: null })
    : card(['Use VLAN {{tag}}', '改用 VLAN {{tag}}'], { vmid, nic: key, vlan: tag }, { tag })

export const setCardBridge = (vmid: number, key: string, bridge: string): Repair[] =>
  card(['Use bridge {{bridge}}', '改用网桥 {{bridge}}'], { vmid, nic: key, bridge }, { bridge })

export const setCardModel = (vmid: number, key: string, model: NonNullable<CardRepair['model']>): Repair[] =>
  card(andReboot(['Use model {{model}}', '改用型号 {{model}}']), { vmid, nic: key, model }, { model })

export const removeRateLimit = (vmid: number, key: string): Repair[] =>
  card(['Remove rate limit', '取消速率限制'], { vmid, nic: key, removeRateLimit: true })

/** A VM gets its addresses from cloud-init, which only runs at boot. `key` is the card, such as `net0`. */
export function setCardAddress(
  { vmid, kind }: Guest,
  key: string,
  addresses: Pick<CardRepair, 'ip' | 'gw' | 'ip6' | 'gw6'>,
): Repair[] {
  const address = addresses.ip ?? addresses.ip6
  const value = address ?? addresses.gw ?? addresses.gw6
  if (!value) return []
  const label: Translations =
    address === undefined
      ? ['Use gateway {{value}}', '改用网关 {{value}}']
      : address === 'manual'
        ? ['Stop asking for this address', '不再请求此地址']
        : ['Use {{value}}', '改用 {{value}}']
  const input = { vmid, nic: key.replace('ipconfig', 'net'), ...addresses }
  return card(kind === 'qemu' ? andReboot(label) : label, input, {
    value: { dhcp: 'DHCP', auto: 'SLAAC' }[value] ?? value,
  })
}

/** PVE writes a container's resolv.conf only when it starts. */
export const setNameserver = ({ vmid, kind }: Guest, address: string): Repair[] =>
  plans(kind === 'qemu' ? 'guest-cloudinit-settings' : 'guest-config')(
    andReboot(['Use DNS server {{address}}', '改用 DNS 服务器 {{address}}']),
    { vmid, nameserver: address, reboot: true },
    { address },
  )

export const enableNestingAndReboot = (vmid: number): Repair[] =>
  plans('guest-features')(andReboot(['Enable nesting', '启用 nesting']), { vmid, nesting: true, reboot: true })

export const removeCpuLimit = (vmid: number): Repair[] =>
  plans('guest-cpu-limit')(['Remove CPU limit', '取消 CPU 限制'], { vmid, limit: null })

export const removeDiskLimits = (vmid: number, key: string): Repair[] =>
  disk(
    ['Remove limits of {{key}}', '取消 {{key}} 的限速'],
    { vmid, disk: key, mbps: null, mbpsRead: null, mbpsWrite: null, iops: null, iopsRead: null, iopsWrite: null },
    { key },
  )

export function limitDisk(vmid: number, name: string, key: string, mibPerSec: number): Repair[] {
  const limit = String(Math.max(1, Math.round(mibPerSec)))
  return disk(['Limit {{name}}', '限制 {{name}}'], { vmid, disk: key, mbpsRead: limit, mbpsWrite: limit }, { name })
}

export const setGuestMemory = (vmid: number, mib: number, reboot: boolean): Repair[] =>
  resize(reboot)(['Set memory to {{mib}} MiB', '将内存设为 {{mib}} MiB'], { vmid, memory: mib }, { mib })

export const setMinimumMemory = (vmid: number, mib: number): Repair[] =>
  config(['Set minimum memory to {{mib}} MiB', '将最小内存设为 {{mib}} MiB'], { vmid, minMemory: mib }, { mib })

/** For a VM, `cores` counts per socket. A container takes them while it runs. */
export const setGuestCores = (vmid: number, cores: number, kind: GuestKind): Repair[] =>
  resize(kind === 'qemu')(['Set cores to {{cores}}', '将核心数设为 {{cores}}'], { vmid, cores }, { cores })

export function setCpuType(vmid: number, type: NonNullable<BootRepair['cpuType']>, isBooted: boolean): Repair[] {
  const label: Translations = ['Use CPU type {{type}}', '改用 CPU 类型 {{type}}']
  const input = { vmid, cpuType: type }
  return isBooted ? configAndReboot(label, input, { type }) : boot(andReboot(label), input, { type })
}

export const enableKvm = (vmid: number): Repair[] => configAndReboot(['Enable KVM', '启用 KVM'], { vmid, kvm: true })

/** The form of a job is on the page of backups. */
export const limitBackupJob = (jobId: string): Repair[] => [
  {
    kind: 'page',
    label: localize(['Limit the backup job', '限制备份作业']),
    path: `backups?edit=${encodeURIComponent(jobId)}`,
    runbook: 'backup-job-edit',
  },
]

export const bootFromDisk = (vmid: number, key: string): Repair[] =>
  boot(andReboot(['Put {{key}} first', '将 {{key}} 设为首个引导设备']), { vmid, bootDisk: key }, { key })

export const setBootMemory = (vmid: number, mib: number): Repair[] =>
  boot(andReboot(['Set memory to {{mib}} MiB', '将内存设为 {{mib}} MiB']), { vmid, memory: mib }, { mib })

export const setFirmware = (vmid: number, bios: 'seabios' | 'ovmf'): Repair[] =>
  boot(andReboot(['Use {{name}}', '改用 {{name}}']), { vmid, bios }, { name: bios === 'ovmf' ? 'UEFI' : 'SeaBIOS' })

export const disableSecureBoot = (vmid: number): Repair[] =>
  boot(andReboot(['Turn off Secure Boot', '关闭安全启动']), { vmid, disableSecureBoot: true })

export const setScsiController = (vmid: number, type: NonNullable<BootRepair['controller']>): Repair[] =>
  boot(andReboot(['Use controller {{type}}', '改用控制器 {{type}}']), { vmid, controller: type }, { type })

export const attachDiskAsSata = (vmid: number, key: string): Repair[] =>
  boot(andReboot(['Attach {{key}} as SATA', '将 {{key}} 改接为 SATA']), { vmid, sataDisk: key }, { key })

export const attachUnusedDisk = (vmid: number, key: string): Repair[] =>
  boot(andReboot(['Attach {{key}}', '连接 {{key}}']), { vmid, attachDisk: key }, { key })

export const setWebPage = (vmid: number, url: string, host: string): Repair[] =>
  plans('guest-web-page')(['Link to {{host}}', '改为链接到 {{host}}'], { vmid, url }, { host })
