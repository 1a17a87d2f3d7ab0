import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { activityFactor } from '../sim/activity.ts'
import { guestMemoryShare, peakUsage } from '../stats/load.ts'
import { bootFailureOf } from '../symptoms/boot.ts'
import { backupCoresOf, nodeWaitingOf, pressureFields, strainOf } from '../symptoms/episodes.ts'
import { isRunning, maxCpu, bootDiskBytes, maxMemory, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import { hidesUsage } from '../world/backup-server.ts'
import { totalBytesOn, usedBytesOn, volumesOn, type Storage } from '../world/storage.ts'

type Row = Record<string, number>

/** The step in seconds and the number of points of each time frame. PVE 9 has a finer resolution than PVE 8. */
const frames: Readonly<Record<string, readonly [step: number, points: number]>> = {
  hour: [60, 60],
  day: [60, 1440],
  week: [1800, 336],
  month: [1800, 1440],
  year: [21_600, 1460],
  decade: [604_800, 522],
}

const frames8: Readonly<Record<string, readonly [step: number, points: number]>> = {
  hour: [60, 70],
  day: [1800, 70],
  week: [10_800, 70],
  month: [43_200, 70],
  year: [604_800, 70],
}

/**
 * A row without data has only its time. There is no data from before the object was created, or while its node was off.
 */
function series(call: ApiCall, since: number, row: (seconds: number) => Row): Row[] {
  const [step, points] = (call.world.pve === '8.4' ? frames8 : frames)[call.needed('timeframe')] ?? [60, 60]
  const last = Math.floor(call.world.seconds() / step) * step
  const rows: Row[] = []
  for (let index = points - 1; index >= 0; index -= 1) {
    const time = last - index * step
    // The newest interval is not complete yet.
    rows.push(time < since || index === 0 ? { time } : { time, ...row(time) })
  }
  return rows
}

const round = (value: number): number => Math.round(value * 1000) / 1000

function nodeSeries(call: ApiCall): Row[] {
  const { world } = call
  // The call is not forwarded, because each node has the data of all.
  const node = world.nodes.get(call.needed('node')) ?? call.node
  const guests = world.guestsOn(node.name).filter(isRunning)
  return series(call, 0, (time) => nodePoint(call, node, guests, time))
}

function nodePoint(call: ApiCall, node: Node, guests: readonly Guest[], time: number): Row {
  let cpu = node.load * node.cpus * activityFactor(node.seed, time) + backupCoresOf(call.world, node, time)
  let memory = (node.description.ownMemory ?? node.memory * 0.06) + (node.description.arc ?? 0)
  let netin = 0
  let peakDiskRate = 0
  for (const guest of guests.slice(0, 200)) {
    if (time < guest.createdAt / 1000) continue
    const peak = peakUsage(guest, time)
    const strain = strainOf(call.world, guest, time)
    cpu += strain.cores || (guest.load * activityFactor(guest.seed, time) + peak.load) * maxCpu(guest)
    peakDiskRate += peak.diskRate
    memory += strain.memoryBytes || maxMemory(guest) * guestMemoryShare(guest, time)
    netin += guest.netRate
  }
  const used = Math.min(node.memory * 0.98, memory)
  const share = Math.min(1, cpu / node.cpus)
  const waiting = nodeWaitingOf(call.world, guests.slice(0, 200), time)
  const { pressurecpufull: _onlyOfGuests, ...pressure } = pressureFields(waiting)
  const base: Row = {
    cpu: share,
    maxcpu: node.cpus,
    loadavg: round(cpu * 0.9),
    iowait: round(share * 0.02 + peakDiskRate / 2e9 + waiting.ioWait / 200),
    memtotal: node.memory,
    memused: used,
    swaptotal: node.description.swap ?? 8 * 1024 ** 3,
    swapused: node.description.swapUsed ?? 0,
    roottotal: node.root,
    rootused: node.rootUsed,
    netin: netin * activityFactor(node.seed, time),
    netout: netin * 0.4 * activityFactor(node.seed, time),
  }
  if (call.world.pve === '8.4') return base
  return {
    ...base,
    memavailable: node.memory - used,
    arcsize: node.description.arc ?? 0,
    ...pressure,
    pressurecpusome: round(share + waiting.cpuWait),
  }
}

/** Throws PVE's error for a guest that has no data yet, or does not exist. */
function noHistory(call: ApiCall): never {
  const folder = call.world.pve === '8.4' ? 'pve2-vm' : 'pve-vm-9.0'
  const file = `/var/lib/rrdcached/db/${folder}/${call.vmid}`
  throw serverError(
    `RRD error: rrdcached@unix:/var/run/rrdcached.sock: rrd_fetch_r failed: opening '${file}': No such file or directory`,
  )
}

function guestSeries(call: ApiCall, type: Guest['type']): Row[] {
  const guest = call.world.guests.get(call.vmid)
  // Each node has a copy of all data, so the requested node answers.
  if (guest?.type !== type || call.world.age(guest.createdAt) < 60) return noHistory(call)
  const from = isRunning(guest) ? guest.startedAt / 1000 : Number.POSITIVE_INFINITY
  return series(call, guest.createdAt / 1000, (time) => guestPoint(call, guest, time, time >= from - 30 * 86_400))
}

function guestPoint(call: ApiCall, guest: Guest, time: number, running: boolean): Row {
  if (!running) return { maxcpu: maxCpu(guest), maxmem: maxMemory(guest), maxdisk: bootDiskBytes(guest) }
  const busy = bootFailureOf(guest) ? 0 : activityFactor(guest.seed, time)
  const peak = peakUsage(guest, time)
  const strain = strainOf(call.world, guest, time)
  const mem = strain.memoryBytes || maxMemory(guest) * guestMemoryShare(guest, time)
  const base: Row = {
    cpu: Math.min(0.99, strain.cores / maxCpu(guest) || guest.load * busy + peak.load),
    maxcpu: maxCpu(guest),
    mem,
    maxmem: strain.memoryLimitBytes || maxMemory(guest),
    maxdisk: bootDiskBytes(guest),
    disk: guest.type === 'lxc' ? bootDiskBytes(guest) * guest.diskUsed : 0,
    netin: guest.netRate * busy,
    netout: guest.netRate * busy * 0.4,
    diskread: strain.readRate || guest.diskRate * busy * 0.5 + peak.diskRate,
    diskwrite: strain.writeRate || guest.diskRate * busy,
  }
  if (call.world.pve === '8.4') return base
  return {
    ...base,
    memhost: mem * 1.04,
    ...pressureFields(strain),
  }
}

function storageSeries(call: ApiCall, storage: Storage): Row[] {
  if (hidesUsage(storage)) return series(call, 0, () => ({ total: 0, used: 0 }))
  const used = usedBytesOn(storage, call.node.name)
  // Backups replace older ones, but an imported file adds to the usage from the moment it arrives.
  const imports = volumesOn(storage, call.node.name).filter(({ content }) => content === 'import')
  return series(call, 0, (time) => {
    const later = imports.reduce((sum, { ctime, size }) => sum + (ctime > time ? size : 0), 0)
    const daysAgo = (call.world.seconds() - time) / 86_400
    return { total: totalBytesOn(storage, call.node.name), used: Math.max(0, (used - later) * (1 - daysAgo * 0.0008)) }
  })
}

export const rrdHandlers: Handlers = {
  'GET /nodes/{node}/rrddata': nodeSeries,
  'GET /nodes/{node}/qemu/{vmid}/rrddata': (call) => guestSeries(call, 'qemu'),
  'GET /nodes/{node}/lxc/{vmid}/rrddata': (call) => guestSeries(call, 'lxc'),
  'GET /nodes/{node}/storage/{storage}/rrddata': (call) =>
    storageSeries(call, call.world.storage(call.needed('storage'))),
}
