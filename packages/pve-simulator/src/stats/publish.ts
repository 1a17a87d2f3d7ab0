import { hash } from '../sim/random.ts'
import { bootFailureOf } from '../symptoms/boot.ts'
import { backupCoresOf, strainOf } from '../symptoms/episodes.ts'
import { isCardCutOff } from '../symptoms/network.ts'
import type { Task } from '../tasks/task.ts'
import {
  drivesOf,
  isBooted,
  isRunning,
  maxCpu,
  bootDiskBytes,
  maxMemory,
  uptimeOf,
  type Guest,
} from '../world/guest.ts'
import {
  isServiceRunning,
  type GuestMetrics,
  type Node,
  type PublishedMetrics,
  type StorageMetrics,
} from '../world/node.ts'
import { reportedTotalBytes, reportedUsedBytes } from '../world/space.ts'
import { isOnNode } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { burstFactor, guestCpu, guestMemoryShare, nodeCpuBase } from './load.ts'

/**
 * pvestatd's cycle, and how long pmxcfs keeps its data (pve-manager: PVE/Service/pvestatd.pm). Neither depends on the
 * simulation speed: if only the latter were shortened, a node's data would expire between two reports.
 */
const cycle = 10
const keptFor = 300

export function startStatistics(world: World): void {
  for (const node of world.nodes.values()) {
    const phase = 1 + ((hash(node.name) % 97) / 97) * (cycle - 1)
    const real = (seconds: number): number => seconds * world.scheduler.speed
    const report = (): void => {
      // When days are skipped at once, only their last minutes are visible. Until then the data must only not expire.
      world.scheduler.after(real(world.scheduler.ahead() < 3 * keptFor ? cycle : keptFor - 2 * cycle), report)
      publishNodeMetrics(world, node)
    }
    world.scheduler.after(real(phase), report)
  }
}

/**
 * One round of pvestatd. It asks the storages last, and a hanging storage blocks it there, so there are no further
 * rounds.
 */
export function publishNodeMetrics(world: World, node: Node): void {
  if (!isServiceRunning(node, 'pvestatd') || !isServiceRunning(node, 'pve-cluster') || node.frozen.has('pmxcfs')) return
  const stuck = node.hanging.size > 0
  if (stuck && node.statisticsStuck) return
  node.statisticsStuck = stuck
  const now = world.now()
  const guests = new Map<number, GuestMetrics>()
  for (const guest of world.guestsOn(node.name)) guests.set(guest.vmid, guestMetricsOf(world, guest, now))
  const before = stuck ? node.heard.get(node.name) : undefined
  const storages = new Map<string, StorageMetrics>(before?.storages)
  for (const storage of stuck ? [] : world.storages.values()) {
    if (!isOnNode(storage, node.name) || storage.disabled) continue
    const last = node.heard.get(node.name)?.storages.get(storage.id)
    // pvestatd sends nothing for an inactive storage, so its last values stay until they expire.
    if (storage.offlineOn.has(node.name) && last?.active && areMetricsFresh(world, last.at))
      storages.set(storage.id, last)
    else
      storages.set(storage.id, {
        at: now,
        used: reportedUsedBytes(storage, node),
        total: reportedTotalBytes(storage, node),
        active: !storage.offlineOn.has(node.name),
      })
  }
  const record: PublishedMetrics = {
    at: now,
    node: nodeMetricsOf(world, node, now),
    guests,
    storages,
    storagesAt: before?.storagesAt ?? now,
  }
  const tasks = world.tasks.broadcast(node.name)
  for (const other of world.nodes.values()) {
    if (!world.hears(other, node)) continue
    other.heard.set(node.name, record)
    other.heardTasks.set(node.name, tasks)
  }
}

/** Task lists are broadcast immediately, not with pvestatd's cycle. */
export function publishTasks(world: World, name: string, changed?: Task): void {
  const node = world.nodes.get(name)
  if (!node) return
  const tasks = world.tasks.broadcast(name, changed)
  for (const other of world.nodes.values()) if (world.hears(other, node)) other.heardTasks.set(name, tasks)
}

export function nodeMetricsOf(world: World, node: Node, now: number): PublishedMetrics['node'] {
  const seconds = now / 1000
  let cpu = nodeCpuBase(node, seconds) * node.cpus + backupCoresOf(world, node, seconds)
  let mem = (node.description.ownMemory ?? node.memory * 0.06) + (node.description.arc ?? 0)
  for (const guest of world.guestsOn(node.name)) {
    if (!isRunning(guest)) continue
    const strain = strainOf(world, guest, seconds)
    cpu += strain.cores || guestCpu(guest, seconds) * maxCpu(guest)
    mem += strain.memoryBytes || maxMemory(guest) * guestMemoryShare(guest, seconds)
  }
  return {
    cpu: Math.min(1, cpu / node.cpus),
    mem: Math.floor(Math.min(node.memory * 0.98, mem)),
    disk: node.rootUsed,
    uptime: Math.max(0, Math.floor((now - node.bootedAt) / 1000)),
  }
}

/** What a small system reads and writes while it boots. */
const bootBytes = { read: 240 * 1024 ** 2, written: 24 * 1024 ** 2 }
export const bytesPerOperation = 4096

/** Advances a guest's I/O counters by its activity since they were last read. */
export function advanceIoCounters(world: World, guest: Guest, now: number): Guest['counters'] {
  const counters = guest.counters
  const seconds = (now - counters.at) / 1000
  counters.at = now
  const failure = bootFailureOf(guest)
  if (failure)
    return Object.assign(counters, {
      netin: 0,
      netout: 0,
      diskread: failure.readBytes,
      diskwrite: failure.writtenBytes ?? 0,
    })
  const active = guest.state === 'running' && guest.behaviour !== 'frozen-qemu'
  if (!active || seconds <= 0) return counters
  const rate = (guestCpu(guest, now / 1000) / Math.max(guest.load, 0.001)) * seconds
  const grown = (perSecond: number, counter: number): number =>
    Math.floor(perSecond * rate * burstFactor(guest, counter, now / 1000))
  if (!isCardCutOff(world, guest)) counters.netin += grown(guest.netRate, 1)
  counters.netout += grown(guest.netRate * 0.4, 2)
  if (usesHangingStorage(world, guest)) return counters
  const { readRate, writeRate, latencyMs } = strainOf(world, guest, now / 1000)
  const read = Math.floor(readRate * seconds) || grown(guest.diskRate * 0.5, 3)
  const written = Math.floor(writeRate * seconds) || grown(guest.diskRate, 4)
  counters.diskread += read
  counters.diskwrite += written
  guest.delayNs.read += Math.floor((read / bytesPerOperation) * latencyMs * 1e6)
  guest.delayNs.write += Math.floor((written / bytesPerOperation) * latencyMs * 1e6)
  if (guest.type === 'qemu' && guest.diskRate > 0 && isBooted(guest, now, world.scheduler.speed)) {
    counters.diskread = Math.max(counters.diskread, bootBytes.read)
    counters.diskwrite = Math.max(counters.diskwrite, bootBytes.written)
  }
  return counters
}

const usesHangingStorage = (world: World, guest: Guest): boolean => {
  const hanging = world.nodes.get(guest.node)?.hanging
  return (
    hanging !== undefined &&
    hanging.size > 0 &&
    drivesOf(guest.config).some((drive) => hanging.has(drive.storage ?? ''))
  )
}

const isMute = (guest: Guest): boolean => guest.behaviour === 'frozen-qemu'

export function guestMetricsOf(world: World, guest: Guest, now: number): GuestMetrics {
  const seconds = now / 1000
  const running = isRunning(guest)
  const counters = running ? advanceIoCounters(world, guest, now) : undefined
  const share = running ? guestMemoryShare(guest, seconds) : 0
  const strain = strainOf(world, guest, seconds)
  const mem = Math.floor(strain.memoryBytes || maxMemory(guest) * share)
  return {
    status: running ? shownState(guest) : 'stopped',
    uptime: uptimeOf(guest, now),
    cpu: running ? strain.cores / maxCpu(guest) || guestCpu(guest, seconds) : 0,
    mem,
    memhost: guest.type === 'qemu' && running ? Math.floor(mem * 1.04 + 64 * 1024 * 1024) : 0,
    disk: guest.type === 'lxc' && running ? Math.floor(bootDiskBytes(guest) * guest.diskUsed) : 0,
    netin: counters?.netin ?? 0,
    netout: counters?.netout ?? 0,
    // If QEMU does not answer, PVE reports zero for its disks.
    diskread: isMute(guest) ? 0 : (counters?.diskread ?? 0),
    diskwrite: isMute(guest) ? 0 : (counters?.diskwrite ?? 0),
  }
}

/** After a reset from an I/O error, the VM waits for its start, which pvestatd reports as running. */
const shownState = (guest: Guest): string =>
  guest.type === 'lxc' || (guest.state === 'prelaunch' && guest.failedWrites > 0) ? 'running' : guest.state

export const metricsReceivedFrom = (world: World, viewer: Node, name: string): PublishedMetrics | undefined => {
  const record = viewer.heard.get(name)
  return record && areMetricsFresh(world, record.at) ? record : undefined
}

export const areMetricsFresh = (world: World, at: number): boolean => world.now() - at < keptFor * 1000
