import { hastateOf } from '../../cluster/ha-view.ts'
import { guestSupportsFeature, type VolumeFeature } from '../../guests/volume-features.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { guestMetricsOf, advanceIoCounters, bytesPerOperation } from '../../stats/publish.ts'
import { bootFailureOf } from '../../symptoms/boot.ts'
import { pressureFields, strainOf, swappedBytesOf } from '../../symptoms/episodes.ts'
import { currentAddresses, prefixOf } from '../../symptoms/network.ts'
import { registrationOf } from '../../world/guest-uid.ts'
import {
  drivesOf,
  isAgentEnabled,
  isRunning,
  isTemplate,
  lockOf,
  maxCpu,
  bootDiskBytes,
  maxMemory,
  nameOf,
  type Guest,
} from '../../world/guest.ts'
import { runningQemuOf } from '../../world/packages.ts'
import type { World } from '../../world/world.ts'

type Row = Record<string, unknown>

function common(call: ApiCall, guest: Guest): Row {
  const { world } = call
  const { memhost, diskread, diskwrite, ...figures } = guestMetricsOf(world, guest, world.now())
  const row: Row = {
    vmid: guest.vmid,
    name: nameOf(guest),
    cpus: maxCpu(guest),
    maxmem: maxMemory(guest),
    maxdisk: bootDiskBytes(guest),
    ...figures,
    status: isRunning(guest) ? 'running' : 'stopped',
  }
  if (guest.type === 'lxc') Object.assign(row, { diskread, diskwrite })
  else if (world.pve !== '8.4') row.memhost = memhost
  if (isRunning(guest)) row.pid = guest.pid
  if (isTemplate(guest)) row.template = 1
  if (guest.config.tags !== undefined) row.tags = guest.config.tags
  const lock = lockOf(guest)
  if (lock !== undefined) row.lock = lock
  return row
}

/**
 * A guest's pressure metrics: numbers for VMs, and strings from the kernel's file for containers. PVE 8 has neither.
 */
function pressureOf(call: ApiCall, guest: Guest): Row {
  if (!isRunning(guest) || call.world.pve === '8.4') return {}
  const fields = pressureFields(strainOf(call.world, guest, call.world.seconds()))
  if (guest.type === 'qemu') return fields
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, value.toFixed(2)]))
}

function uidOf({ config }: Guest): Row {
  const uid = registrationOf(config)?.uid
  return uid === undefined ? {} : { uid }
}

function haOf(world: World, guest: Guest): Row {
  const service = world.haManaged(guest)
  const state = service?.request === 'ignored' ? {} : { state: hastateOf(world, guest) }
  return service ? { managed: 1, ...state } : { managed: 0 }
}

const support = {
  'backup-access-api': true,
  'backup-fleecing': true,
  'backup-max-workers': true,
  'pbs-dirty-bitmap': true,
  'pbs-dirty-bitmap-migration': true,
  'pbs-dirty-bitmap-savevm': true,
  'pbs-library-version': '2.1.0',
  'pbs-masterkey': true,
  'query-bitmap-info': true,
}

/** A system loads the driver once it has mounted its disk, so also in emergency mode. */
function hasBalloonDriver(guest: Guest): boolean {
  const failure = bootFailureOf(guest)
  return (!failure || failure.writtenBytes !== undefined) && !guest.faults.noBalloonDriver
}

/** Values that come from QMP. They are missing if QEMU's process does not answer. */
function monitorFields(call: ApiCall, guest: Guest): Row {
  const { world } = call
  const counters = advanceIoCounters(world, guest, world.now())
  const disks = drivesOf(guest.config).filter((drive) => !/^(?:unused|efidisk|tpmstate)/.test(drive.key))
  const installer = bootFailureOf(guest)?.drive
  const bootDrive = disks.find(({ key, cdrom }) => (installer ? key === installer : !cdrom)) ?? disks[0]
  const probedBytes = installer ? 0 : Math.min(512, counters.diskread)
  return {
    diskread: counters.diskread,
    diskwrite: counters.diskwrite,
    balloon: maxMemory(guest),
    ballooninfo: {
      actual: maxMemory(guest),
      max_mem: maxMemory(guest),
      ...(hasBalloonDriver(guest)
        ? {
            free_mem: Math.floor(maxMemory(guest) * (1 - guest.memoryUse)),
            total_mem: maxMemory(guest),
            mem_swapped_in: swappedBytesOf(world, guest),
          }
        : {}),
    },
    blockstat: Object.fromEntries(
      disks.map((drive) => [
        drive.key,
        blockStat(guest, drive === bootDrive ? counters : { ...counters, diskread: probedBytes, diskwrite: 0 }),
      ]),
    ),
    ...nicsOf(guest, counters),
    'proxmox-support': support,
    'running-machine': 'pc-i440fx-10.0+pve1',
    'running-qemu': runningQemuOf(world, call.node, guest.startedAt),
  }
}

function nicsOf(guest: Guest, counters: Guest['counters']): Row {
  const cards = Object.keys(guest.config).filter((key) => /^net\d+$/.test(key))
  if (cards.length === 0) return {}
  return {
    nics: Object.fromEntries(
      cards.map((key) => [`tap${guest.vmid}i${key.slice(3)}`, { netin: counters.netin, netout: counters.netout }]),
    ),
  }
}

function blockStat(guest: Guest, counters: Guest['counters'] | undefined): Row {
  const written = counters?.diskwrite ?? 0
  const read = counters?.diskread ?? 0
  const delayNs = written > 0 ? guest.delayNs : { read: 0, write: 0 }
  return {
    account_failed: true,
    account_invalid: true,
    timed_stats: [],
    ...(read + written > 0 ? { idle_time_ns: 1e6 } : {}),
    wr_highest_offset: written,
    rd_bytes: read,
    wr_bytes: written,
    rd_operations: Math.ceil(read / bytesPerOperation),
    wr_operations: Math.ceil(written / bytesPerOperation),
    failed_rd_operations: 0,
    failed_wr_operations: counters ? guest.failedWrites : 0,
    failed_flush_operations: 0,
    failed_unmap_operations: 0,
    flush_operations: 0,
    unmap_operations: 0,
    unmap_bytes: 0,
    rd_merged: 0,
    wr_merged: 0,
    unmap_merged: 0,
    rd_total_time_ns: read + delayNs.read,
    wr_total_time_ns: written + delayNs.write,
    flush_total_time_ns: 0,
    unmap_total_time_ns: 0,
    invalid_rd_operations: 0,
    invalid_wr_operations: 0,
    invalid_flush_operations: 0,
    invalid_unmap_operations: 0,
    failed_zone_append_operations: 0,
    invalid_zone_append_operations: 0,
    zone_append_bytes: 0,
    zone_append_merged: 0,
    zone_append_operations: 0,
    zone_append_total_time_ns: 0,
  }
}

async function qemuCurrent(call: ApiCall): Promise<Row> {
  const { world } = call
  const guest = call.qemu()
  const running = isRunning(guest)
  const frozen = running && guest.behaviour === 'frozen-qemu'
  if (frozen) await world.scheduler.sleep(3)
  const state = running ? (frozen ? 'running' : guest.state) : 'stopped'
  return {
    ...common(call, guest),
    ...pressureOf(call, guest),
    ...uidOf(guest),
    qmpstatus: state,
    ha: haOf(world, guest),
    ...(isAgentEnabled(guest.config) ? { agent: 1 } : {}),
    ...(running && guest.config.vga !== undefined ? { clipboard: null } : {}),
    ...serialOf(guest),
    ...(running && !frozen && !guest.busy ? monitorFields(call, guest) : {}),
  }
}

const serialOf = (guest: Guest): Row =>
  Object.keys(guest.config).some((key) => /^serial\d+$/.test(key)) ? { serial: 1 } : {}

/** Lists a node's VMs. The QEMU processes are only queried with `full`. */
function qemuList(call: ApiCall): Row[] {
  return visible(call, 'qemu').map((guest) => {
    const row = { ...common(call, guest), ...pressureOf(call, guest), ...serialOf(guest) }
    if (!call.flag('full')) return row
    const answers = isRunning(guest) && guest.behaviour !== 'frozen-qemu'
    return {
      ...row,
      qmpstatus: isRunning(guest) ? guest.state : 'stopped',
      ...(answers ? monitorFields(call, guest) : {}),
    }
  })
}

const visible = (call: ApiCall, type: Guest['type']): Guest[] =>
  call.world
    .guestsOn(call.node.name)
    .filter((guest) => guest.type === type && call.may(`/vms/${guest.vmid}`, 'VM.Audit'))

function lxcFields(guest: Guest): Row {
  const swap = Number(guest.config.swap ?? 0) * 1024 ** 2
  return { type: 'lxc', swap: 0, maxswap: swap }
}

function lxcCurrent(call: ApiCall): Row {
  const guest = call.lxc()
  return {
    ...common(call, guest),
    ...lxcFields(guest),
    ...pressureOf(call, guest),
    ...uidOf(guest),
    ha: haOf(call.world, guest),
  }
}

const lxcList = (call: ApiCall): Row[] =>
  visible(call, 'lxc').map((guest) => ({ ...common(call, guest), ...lxcFields(guest), ...pressureOf(call, guest) }))

const features: readonly VolumeFeature[] = ['snapshot', 'clone', 'copy']

const feature = (call: ApiCall, guest: Guest): Row => {
  const name = features.find((candidate) => candidate === call.needed('feature'))
  const has = name !== undefined && guestSupportsFeature(call.world, guest, name)
  return { hasFeature: has ? 1 : 0, ...(guest.type === 'qemu' ? { nodes: [guest.node] } : {}) }
}

const interfaces = (call: ApiCall): Row[] => {
  const guest = call.lxc()
  if (!isRunning(guest)) return []
  const loopback = { name: 'lo', hwaddr: '00:00:00:00:00:00', 'hardware-address': '00:00:00:00:00:00' }
  if (!Object.keys(guest.config).some((key) => /^net\d+$/.test(key))) return [{ ...loopback, 'ip-addresses': [] }]
  const addresses = currentAddresses(call.world, guest)
  const [address] = addresses
  const mac = /hwaddr=([^,]+)/.exec(String(guest.config.net0 ?? ''))?.[1]?.toLowerCase() ?? '00:00:00:00:00:00'
  return [
    {
      ...loopback,
      inet: '127.0.0.1/8',
      inet6: '::1/128',
      'ip-addresses': [
        { 'ip-address': '127.0.0.1', 'ip-address-type': 'inet', prefix: '8' },
        { 'ip-address': '::1', 'ip-address-type': 'inet6', prefix: '128' },
      ],
    },
    {
      name: 'eth0',
      hwaddr: mac,
      'hardware-address': mac,
      ...(address !== undefined && { inet: `${address}/${prefixOf(address)}` }),
      'ip-addresses': addresses.map((other) => ({
        'ip-address': other,
        'ip-address-type': other.includes(':') ? 'inet6' : 'inet',
        prefix: String(prefixOf(other)),
      })),
    },
  ]
}

export const guestReadHandlers: Handlers = {
  'GET /nodes/{node}/qemu': qemuList,
  'GET /nodes/{node}/lxc': lxcList,
  'GET /nodes/{node}/qemu/{vmid}': () =>
    ['config', 'pending', 'status', 'snapshot', 'agent', 'cloudinit', 'rrddata', 'firewall', 'feature', 'migrate'].map(
      (subdir) => ({ subdir }),
    ),
  'GET /nodes/{node}/lxc/{vmid}': () =>
    ['config', 'pending', 'status', 'snapshot', 'rrddata', 'firewall', 'feature', 'interfaces', 'migrate'].map(
      (subdir) => ({ subdir }),
    ),
  'GET /nodes/{node}/qemu/{vmid}/status/current': qemuCurrent,
  'GET /nodes/{node}/lxc/{vmid}/status/current': lxcCurrent,
  'GET /nodes/{node}/qemu/{vmid}/feature': (call) => feature(call, call.qemu()),
  'GET /nodes/{node}/lxc/{vmid}/feature': (call) => feature(call, call.lxc()),
  'GET /nodes/{node}/lxc/{vmid}/interfaces': interfaces,
}
