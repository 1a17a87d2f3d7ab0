import { smoothNoise } from '../sim/random.ts'
import { drivesOf, type Guest, isRunning, maxCpu, maxMemory } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import type { EpisodeDescription } from './description.ts'
import { optionOf } from './option.ts'

const mib = 1024 ** 2
/** Bytes written per second at which a storage's other guests begin to wait, and at which they wait longest. */
const busyStorage = { from: 130 * mib, to: 210 * mib }

type Episode = Pick<EpisodeDescription, 'resource' | 'demand'> & {
  readonly guest: Guest
  readonly until: number
  /** The guest's limit over time, so that a repair does not change the charts of the past. */
  readonly limits: { since: number; value: number }[]
}

/** What episodes add to a guest's figures. Waiting is in percent of the time, as the kernel's pressure is. */
const calm = {
  cores: 0,
  memoryBytes: 0,
  /** The guest's memory at that time, if an episode has recorded it. */
  memoryLimitBytes: 0,
  readRate: 0,
  writeRate: 0,
  latencyMs: 0,
  cpuWait: 0,
  ioWait: 0,
  memoryWait: 0,
}
export type Strain = Readonly<typeof calm>

const episodes = new WeakMap<World, Episode[]>()

const firstDiskOf = ({ config }: Guest) =>
  drivesOf(config).find(({ key, cdrom }) => !cdrom && !/^(?:unused|efidisk|tpmstate)/.test(key))

function limitOf(guest: Guest, resource: Episode['resource']): number {
  if (!isRunning(guest)) return 0
  if (resource === 'memory') return maxMemory(guest)
  if (resource === 'cpu') return Math.min(maxCpu(guest), Number(guest.config.cpulimit) || Infinity)
  const options = firstDiskOf(guest)?.options
  return (Number(optionOf(options, 'mbps_wr') ?? optionOf(options, 'mbps')) || Infinity) * mib
}

/** Replaces a guest's episodes with those in its faults. */
export function startEpisodes(world: World, guest: Guest): void {
  const own = (guest.faults.episodes ?? []).map(({ resource, demand, age, duration = Infinity }) => {
    const since = world.seconds() - age
    return { guest, resource, demand, until: since + duration, limits: [{ since, value: limitOf(guest, resource) }] }
  })
  episodes.set(world, [...(episodes.get(world) ?? []).filter((other) => other.guest.vmid !== guest.vmid), ...own])
}

/** Also records a changed limit. pvestatd asks every ten seconds, which is finer than any chart. */
function limitAt(world: World, { guest, resource, limits, until }: Episode, seconds: number): number {
  if (seconds >= until) return 0
  const value = limitOf(guest, resource)
  if (value !== limits.at(-1)?.value) limits.push({ since: world.seconds(), value })
  return limits.findLast(({ since }) => since <= seconds)?.value ?? 0
}

function sharesStorage(world: World, writer: Guest, guest: Guest): boolean {
  const storage = firstDiskOf(writer)?.storage ?? ''
  if (writer.node !== guest.node && !world.storages.get(storage)?.shared) return false
  return firstDiskOf(guest)?.storage === storage
}

function ownStrain({ resource, demand, guest }: Episode, limit: number, jitter: number): Partial<Strain> {
  const isCapped = demand > limit
  if (resource === 'disk') return isCapped ? { writeRate: limit, latencyMs: 120 } : { writeRate: demand * jitter }
  if (resource === 'cpu')
    return { cores: Math.min(demand, limit), cpuWait: isCapped && limit < maxCpu(guest) ? 55 * jitter : 0 }
  const memory = { memoryBytes: Math.min(demand, limit * 0.99), memoryLimitBytes: limit }
  if (!isCapped) return memory
  // It reads its programs again and again. A VM's pressure is that of its process, and shows nothing of this.
  return { ...memory, readRate: 30 * mib * jitter, memoryWait: guest.type === 'lxc' ? 42 * jitter : 0 }
}

/** What a VM has read back from swap since its start, while it had too little memory. */
export function swappedBytesOf(world: World, guest: Guest): number {
  const seconds = (episodes.get(world) ?? [])
    .filter((episode) => episode.guest === guest && episode.resource === 'memory' && episode.demand > maxMemory(guest))
    .map(
      ({ limits, until }) =>
        Math.min(world.now() / 1000, until) - Math.max(limits[0]?.since ?? 0, guest.startedAt / 1000),
    )
  return Math.floor(Math.max(0, ...seconds) * 8 * mib)
}

export function backupCoresOf(world: World, { name, faults: { backupCores } }: Node, seconds: number): number {
  if (!backupCores) return 0
  const isBackingUp = world.tasks.byNode
    .get(name)
    ?.some(({ type, starttime, endtime = Infinity }) => type === 'vzdump' && starttime <= seconds && seconds < endtime)
  return isBackingUp ? backupCores : 0
}

export function strainOf(world: World, guest: Guest, seconds: number): Strain {
  const node = world.nodes.get(guest.node)
  let strain: Strain = node && backupCoresOf(world, node, seconds) >= node.cpus ? { ...calm, cpuWait: 45 } : calm
  for (const episode of episodes.get(world) ?? []) {
    const limit = limitAt(world, episode, seconds)
    if (limit === 0) continue
    const jitter = 0.95 + 0.1 * smoothNoise(guest.seed, seconds / 90)
    if (episode.guest === guest) strain = { ...strain, ...ownStrain(episode, limit, jitter) }
    if (episode.resource !== 'disk' || !sharesStorage(world, episode.guest, guest)) continue
    const busy = Math.min(1, (Math.min(episode.demand, limit) - busyStorage.from) / (busyStorage.to - busyStorage.from))
    if (busy > 0) strain = { ...strain, ioWait: 50 * busy * jitter, latencyMs: 180 * busy * jitter }
  }
  return strain
}

type Waiting = Pick<Strain, 'cpuWait' | 'ioWait' | 'memoryWait'>

/** A node waits with its storage, but hardly notices a guest that is at its own limit. */
export function nodeWaitingOf(world: World, guests: readonly Guest[], seconds: number): Waiting {
  const strains = guests.filter(isRunning).map((guest) => strainOf(world, guest, seconds))
  const worst = (name: keyof Waiting) => Math.max(0, ...strains.map((strain) => strain[name]))
  return { cpuWait: worst('cpuWait') * 0.1, ioWait: worst('ioWait') * 0.7, memoryWait: worst('memoryWait') * 0.03 }
}

const rounded = (value: number) => Math.round(value * 100) / 100

export const pressureFields = ({ cpuWait, ioWait, memoryWait }: Waiting) => ({
  pressurecpusome: rounded(cpuWait),
  pressurecpufull: rounded(cpuWait * 0.9),
  pressureiosome: rounded(ioWait),
  pressureiofull: rounded(ioWait * 0.9),
  pressurememorysome: rounded(memoryWait),
  pressurememoryfull: rounded(memoryWait * 0.9),
})
