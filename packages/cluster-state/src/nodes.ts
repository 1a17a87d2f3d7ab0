import type { NodeRow, NodeState, UnknownReason } from '@steward/contracts'
import { updateUsageSample, type UsageSample } from './usage-samples.ts'
import type { PveConfigNode, PveHaRow, PveNodeStatus, PveResource, PveStatusRow } from '@steward/pve-format'
import { roundWithHysteresis, stabilizeBytes, stabilizeLoad } from './hysteresis.ts'
import type { NodePresence } from './presence.ts'

/**
 * If the usage data of an online node does not change for this long, its statistics daemon hangs (PVE updates the data
 * every 10 s).
 */
export const stalledAfterSec = 30

/** A rebooted node reports nothing until its pvestatd's first pass, which takes a while on slow hardware. */
const startsWithinSec = 120

export type NodeContext = {
  now: number
  status: readonly PveStatusRow[] | null
  configNodes: readonly PveConfigNode[] | null
  ha: readonly PveHaRow[] | null
  details: ReadonlyMap<string, PveNodeStatus>
  before: ReadonlyMap<string, NodeRow>
  motion: ReadonlyMap<string, UsageSample>
  presence: ReadonlyMap<string, NodePresence>
  /** The state that each node reports for itself during a split, which shows which side is cut off. */
  selfReported: ReadonlyMap<string, 'online' | 'cut-off'>
  /**
   * Nodes that accept connections but cannot report their state, because one of their services has stopped or hangs.
   */
  mute: ReadonlySet<string>
}

/**
 * Node rows from `/cluster/resources`, completed from `/cluster/status`, and removed nodes that guests still refer to.
 */
export function buildNodeRows(resources: readonly PveResource[], context: NodeContext) {
  const rows = new Map<string, NodeRow>()
  const motion = new Map<string, UsageSample>()
  const members = new Map((context.status ?? []).filter((row) => row.type === 'node').map((row) => [row.name, row]))
  for (const raw of resources) {
    if (raw.type !== 'node' || raw.node === undefined) continue
    const moved =
      raw.uptime === undefined
        ? context.motion.get(raw.node)
        : updateUsageSample(context.motion.get(raw.node), raw.uptime, noCounters, context.now)
    if (moved) motion.set(raw.node, moved)
    rows.set(raw.node, toNode({ ...raw, node: raw.node }, members.get(raw.node), moved, context))
  }
  for (const name of ghostsOf(resources, rows, context.status))
    rows.set(name, ghostNode(name, context.before.get(name)))
  return { rows, motion }
}

const noCounters = { netIn: 0, netOut: 0, diskRead: 0, diskWrite: 0 }

/** Recreates the sample of a node whose metrics have shown `uptime` since `movedAt`. */
export const restoreNodeSample = (uptime: number, movedAt: number): UsageSample =>
  updateUsageSample(undefined, uptime, noCounters, movedAt)

/** Finds removed nodes that still own guests, because their directory was left behind (docs/dev/pve-behaviour.md §7.4). */
function ghostsOf(
  resources: readonly PveResource[],
  known: ReadonlyMap<string, NodeRow>,
  status: readonly PveStatusRow[] | null,
) {
  if (status === null) return new Set<string>()
  const members = new Set(status.filter((row) => row.type === 'node').map((row) => row.name))
  return new Set(
    resources.flatMap((raw) =>
      (raw.type === 'qemu' || raw.type === 'lxc') &&
      raw.node !== undefined &&
      !known.has(raw.node) &&
      !members.has(raw.node)
        ? [raw.node]
        : [],
    ),
  )
}

function toNode(
  raw: PveResource & { node: string },
  member: PveStatusRow | undefined,
  moved: UsageSample | undefined,
  context: NodeContext,
): NodeRow {
  const name = raw.node
  const before = context.before.get(name)
  const config = context.configNodes?.find((node) => node.node === name || node.name === name)
  const selfReported = context.selfReported.get(name)
  const here = selfReported ? { state: selfReported, unknown: null } : nodeState(raw, member)
  const starts = here.state !== 'offline' && !selfReported && isStarting(name, moved, context)
  const joins = here.state === 'offline' && !selfReported && isJoining(name, context)
  const seen = joins
    ? ({ state: 'unknown', unknown: 'starting' } as const)
    : starts
      ? ({ state: 'online', unknown: 'starting' } as const)
      : here
  const online = seen.state === 'online'
  const hasMetrics = online || here.state === 'cut-off'
  const details = hasMetrics ? context.details.get(name) : undefined
  // Without Sys.Audit, PVE lists an online node without its metrics.
  const isHidden = raw.status === 'online' && raw.uptime === undefined
  const stalled =
    online && !starts && !isHidden && moved !== undefined && context.now - moved.movedAt >= stalledAfterSec
  return {
    id: name,
    name,
    ...seen,
    unknown:
      seen.state === 'offline' && context.mute.has(name)
        ? 'node-silent'
        : (seen.unknown ??
          (stalled ? 'statistics-stalled' : hasMetrics && raw.uptime === undefined ? 'no-right' : null)),
    ghost: false,
    nodeId: member?.nodeid ?? null,
    // A minority node that has just booted does not know the addresses of the others, so the known ones are kept.
    address: member?.ip ?? before?.address ?? config?.ring0_addr ?? null,
    votes: votesOf(config),
    startedAt: hasMetrics ? (moved?.startedAt ?? null) : null,
    cpu: hasMetrics ? stabilizeLoad(before?.cpu, raw.cpu) : null,
    cpuMax: raw.maxcpu ?? before?.cpuMax ?? null,
    ...(hasMetrics ? memoryOf(raw, details, before) : { memory: null }),
    memoryMax: raw.maxmem ?? before?.memoryMax ?? null,
    rootUsed: hasMetrics ? stabilizeBytes(before?.rootUsed, raw.disk, raw.maxdisk) : null,
    rootMax: raw.maxdisk ?? before?.rootMax ?? null,
    ...detailsOf(details, before),
    // PVE eventually drops stale metrics, but the stall is still the same one.
    stalledSince: stalled
      ? moved.movedAt
      : seen.unknown === 'statistics-stalled'
        ? (before?.stalledSince ?? null)
        : null,
    maintenance: inMaintenance(name, context.ha),
    downSince: null,
    shutdownAt: null,
  }
}

function memoryOf(
  { mem, maxmem }: PveResource,
  details: PveNodeStatus | undefined,
  before: NodeRow | undefined,
): Pick<NodeRow, 'memory' | 'arc'> {
  // The two values are read at different times. A cache larger than all used memory must have shrunk in between.
  const arc = mem !== undefined && details?.arc && details.arc < mem ? details.arc : 0
  const memory = stabilizeBytes(before?.memory, mem === undefined ? mem : mem - arc, maxmem)
  return arc === 0 ? { memory } : { memory, arc: stabilizeBytes(before?.arc, arc, maxmem) ?? arc }
}

/** Whether a node has just returned and has sent no metrics since it failed. */
function isStarting(name: string, moved: UsageSample | undefined, { presence, now }: NodeContext): boolean {
  const held = presence.get(name)
  if (held?.stayedUp) return false
  const since = held === undefined ? (presence.size === 0 ? 0 : now) : held.online ? held.since : now
  return since > 0 && now - since < startsWithinSec && (moved === undefined || moved.movedAt <= since)
}

/** PVE lists a new member before its corosync has found the others, and calls it offline until then. */
function isJoining(name: string, { presence, now }: NodeContext): boolean {
  const held = presence.get(name)
  if (held === undefined) return presence.size > 0
  return held.joining === true && now - held.since < startsWithinSec
}

function nodeState(
  raw: PveResource,
  member: PveStatusRow | undefined,
): { state: NodeState; unknown: UnknownReason | null } {
  if (raw.status === 'offline' || (member && !member.online)) return { state: 'offline', unknown: 'node-offline' }
  if (raw.status === 'online') return { state: 'online', unknown: null }
  // PVE calls a missing member "offline". "unknown" means that it is online, but that its pvestatd has sent nothing for
  // five minutes, or nothing yet because the node has just started (pve-manager: PVE/API2/Cluster.pm resources).
  return { state: 'unknown', unknown: 'statistics-stalled' }
}

type Details = Pick<NodeRow, 'load' | 'ioWait' | 'swapUsed' | 'swapMax' | 'version' | 'kernel' | 'cpuModel' | 'hvm'>

function detailsOf(details: PveNodeStatus | undefined, before: NodeRow | undefined): Details {
  const lasting = {
    version: before?.version ?? null,
    kernel: before?.kernel ?? null,
    cpuModel: before?.cpuModel ?? null,
    hvm: before?.hvm ?? null,
    swapMax: before?.swapMax ?? null,
  }
  if (!details) return { load: null, ioWait: null, swapUsed: null, ...lasting }
  const firstLoad = details.loadavg?.[0]
  return {
    load: roundWithHysteresis(before?.load, firstLoad === undefined ? undefined : Number(firstLoad), {
      step: 0.1,
      band: 0.1,
    }),
    ioWait: stabilizeLoad(before?.ioWait, details.wait),
    swapUsed: stabilizeBytes(before?.swapUsed, details.swap?.used, details.swap?.total),
    swapMax: details.swap?.total ?? lasting.swapMax,
    version: parseManagerVersion(details.pveversion) ?? lasting.version,
    kernel: details['current-kernel']?.release ?? details.kversion ?? lasting.kernel,
    cpuModel: details.cpuinfo?.model ?? lasting.cpuModel,
    // `hvm` is an empty string without hardware virtualization (pve-common: src/PVE/ProcFSTools.pm, read_cpuinfo).
    hvm: details.cpuinfo?.hvm === undefined ? lasting.hvm : details.cpuinfo.hvm !== '',
  }
}

/** "pve-manager/9.2.11/14a22df3" → "9.2.11". */
export function parseManagerVersion(text: string | undefined): string | null {
  return text?.split('/')[1] ?? null
}

function votesOf(config: PveConfigNode | undefined): number | null {
  const votes = config?.quorum_votes === undefined ? Number.NaN : Number(config.quorum_votes)
  return Number.isInteger(votes) ? votes : null
}

/**
 * PVE only reports maintenance mode inside the status text of the node's LRM (pve-ha-manager: PVE/API2/HA/Status.pm).
 */
function inMaintenance(name: string, ha: readonly PveHaRow[] | null): boolean {
  return (
    ha?.some(
      (row) => row.type === 'lrm' && row.id === `lrm:${name}` && /maintenance/.test(row.status ?? row.state ?? ''),
    ) ?? false
  )
}

function ghostNode(name: string, before: NodeRow | undefined): NodeRow {
  const nothing = {
    nodeId: null,
    votes: null,
    startedAt: null,
    cpu: null,
    memory: null,
    rootUsed: null,
    load: null,
    ioWait: null,
    swapUsed: null,
    stalledSince: null,
    downSince: null,
    shutdownAt: null,
  }
  const lasting = {
    address: before?.address ?? null,
    cpuMax: before?.cpuMax ?? null,
    memoryMax: before?.memoryMax ?? null,
    rootMax: before?.rootMax ?? null,
    swapMax: null,
    version: before?.version ?? null,
    kernel: null,
    cpuModel: null,
    hvm: null,
  }
  return {
    id: name,
    name,
    state: 'offline',
    unknown: 'node-offline',
    ghost: true,
    maintenance: false,
    ...nothing,
    ...lasting,
  }
}
