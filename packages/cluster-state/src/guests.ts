import type {
  GuestAddress,
  LastBackup,
  GuestRow,
  GuestState,
  NodeRow,
  OffOnPurpose,
  UnknownReason,
} from '@steward/contracts'
import { findSharedLinks, mergeAddresses, suggestWebPage, type WebPageHints } from './guest-links.ts'
import { updateUsageSample, type UsageSample } from './usage-samples.ts'
import type { PveResource } from '@steward/pve-format'
import { stabilizeBytes, stabilizeLoad, stabilizeRate } from './hysteresis.ts'
import type { NodePresence } from './presence.ts'

/** The values that Steward keeps from a guest's configuration. */
export type GuestConfigSummary = {
  startsAtBoot: boolean
  addresses: readonly GuestAddress[]
  webPage?: WebPageHints | undefined
  runsSteward?: boolean
  readAt: number
}

/** Looks up, by VMID, the fields of a guest's row that do not come from PVE's lists or configurations. */
export type GuestExtras = {
  /** The link that a user has confirmed for the guest that currently has this VMID. */
  confirmedPage(id: string): string | null
  isOnBoard?: ((id: string) => boolean) | undefined
  lastName?: (id: string) => string | null
  lastBackup(id: string): LastBackup | null
}

export type GuestContext = {
  /** Unix seconds at which the resources were read. */
  now: number
  nodes: ReadonlyMap<string, NodeRow>
  before: ReadonlyMap<string, GuestRow>
  motion: ReadonlyMap<string, UsageSample>
  configs: ReadonlyMap<string, GuestConfigSummary>
  /** Addresses that containers and guest agents have reported. */
  reportedAddresses: ReadonlyMap<string, readonly GuestAddress[]>
  extras: GuestExtras | undefined
  /** Guests whose last power task was a stop or shutdown requested by a user. */
  stoppedByPerson: ReadonlySet<string>
  /** Guests whose last power task was a start that failed. */
  failedToStart: ReadonlySet<string>
  /** Guests that were running when their node failed, and have not run since. */
  lostWithNode: ReadonlySet<string>
  isAboutToStart: (id: string, node: string) => boolean
  presence: ReadonlyMap<string, NodePresence>
  /** Whether this row from the previous cluster state can be reused. */
  rests: (raw: PveResource, row: GuestRow) => boolean
}

/** QMP run states as `/cluster/resources` passes them on (qemu-server: PVE/QemuServer.pm vmstatus). */
const states: Readonly<Record<string, GuestState>> = {
  running: 'running',
  stopped: 'stopped',
  paused: 'paused',
  suspended: 'suspended',
  prelaunch: 'prelaunch',
  'io-error': 'io-error',
  'internal-error': 'internal-error',
  'guest-panicked': 'guest-panicked',
  shutdown: 'shutdown',
  inmigrate: 'migrating',
  postmigrate: 'migrating',
  'finish-migrate': 'migrating',
  unknown: 'unknown',
}

type RawGuest = PveResource & { type: 'qemu' | 'lxc'; vmid: number; node: string }
const isGuest = (raw: PveResource): raw is RawGuest =>
  (raw.type === 'qemu' || raw.type === 'lxc') && raw.vmid !== undefined && raw.node !== undefined

/** Builds the rows of VMs and containers, and the samples to remember for the next poll. */
export function buildGuestRows(resources: readonly PveResource[], given: GuestContext) {
  const context = { ...given, sharedLinks: findSharedLinks(given.configs.values()) }
  const listed = resources.filter(isGuest)
  // With thousands of guests, copying the previous maps is much cheaper than building new ones.
  const isSameSet =
    listed.length === context.before.size && listed.every(({ vmid }) => context.before.has(String(vmid)))
  const rows = new Map<string, GuestRow>(isSameSet ? context.before : [])
  const motion = new Map<string, UsageSample>(isSameSet ? context.motion : [])
  const lost = new Set<string>()
  for (const raw of listed) {
    const id = String(raw.vmid)
    const held = context.motion.get(id)
    const last = context.before.get(id)
    if (
      last &&
      last.name !== null &&
      !last.lostWithNode &&
      !context.sharedLinks.has(last.proposedWebPage) &&
      context.rests(raw, last)
    ) {
      if (!isSameSet) {
        rows.set(id, last)
        if (held) motion.set(id, held)
      }
      continue
    }
    const reported =
      last?.lostWithNode && held && isFromBeforeFailure(raw, held)
        ? { ...raw, status: 'unknown' }
        : last && held && isStillHalted(raw, last, held)
          ? { ...raw, status: last.rawState, diskread: held.counters.diskRead, diskwrite: held.counters.diskWrite }
          : raw
    const moved = raw.uptime ? updateUsageSample(held, raw.uptime, countersOf(reported), context.now) : undefined
    // Unless the guest is stopped, a missing uptime does not mean that it has exited: pvestatd may hang while the guest
    // runs on.
    const kept = moved ?? (raw.status === 'stopped' ? undefined : held)
    if (kept) motion.set(id, kept)
    else motion.delete(id)
    const row = toGuest({ id, vmid: raw.vmid, kind: raw.type, node: raw.node }, reported, moved, context)
    row.lostWithNode = isLost(row, context) || endedWithBoot(row, held, context)
    if ((row.lostWithNode || context.isAboutToStart(id, row.node)) && !row.template) row.offOnPurpose = null
    rows.set(id, row)
    if (row.lostWithNode) lost.add(id)
  }
  return { rows, motion, lost }
}

/**
 * PVE keeps the last status of a failed node's guests for five minutes, and lists it again once the node is back or the
 * guest has moved. A guest that really runs has another uptime by then.
 */
const isFromBeforeFailure = ({ status, uptime }: PveResource, held: UsageSample): boolean =>
  status === 'running' && uptime === held.uptime

const haltedStates = new Set<GuestState>(['io-error', 'internal-error', 'guest-panicked'])

/** PVE lists a VM whose QEMU it could not ask as running, without disk metrics (docs/dev/pve-behaviour.md §7.7). */
function isStillHalted(raw: PveResource, last: GuestRow, held: UsageSample): boolean {
  if (raw.status !== 'running' || !haltedStates.has(last.state)) return false
  const isSameProcess = (raw.uptime ?? 0) >= held.uptime
  const hadMetrics = held.counters.diskRead + held.counters.diskWrite > 0
  return isSameProcess && hadMetrics && Boolean(raw.maxdisk) && !raw.diskread && !raw.diskwrite
}

/** Whether the guest was running just before its node failed. This is cleared when a user starts or stops it. */
function isLost(row: GuestRow, context: GuestContext): boolean {
  const { before, lostWithNode, stoppedByPerson, presence, nodes } = context
  if (row.state === 'stopped') return lostWithNode.has(row.id) && !stoppedByPerson.has(row.id)
  if (row.unknown === null) return false
  // If the node is up, there is no sign that the guest has stopped, unless the node was off and is now booting.
  if (row.unknown === 'node-silent') return lostWithNode.has(row.id) && presence.get(row.node)?.wasOff === true
  // A node that answers for itself has kept its guests, although the others miss it.
  const { stayedUp, wasOff, online, since = 0 } = presence.get(row.node) ?? {}
  const hasJustReturned = since >= (context.motion.get(row.id)?.movedAt ?? Infinity)
  const answers = nodes.get(row.node)?.state === 'cut-off' || (stayedUp && (!online || hasJustReturned))
  if (row.unknown !== 'node-offline' && answers && !wasOff) return false
  const last = before.get(row.id)
  const wasUp =
    last?.unknown === 'node-silent' ? last.rawState === 'running' : last?.state === 'running' && !last.unknown
  const ran = wasUp && row.unknown === 'node-offline'
  return ran || lostWithNode.has(row.id)
}

/** Start times are derived from uptimes, which are read some seconds apart. */
const startSlackSec = 30

/**
 * Detects a guest that was stopped by its node's reboot. No poll shows a node as offline while the whole cluster is
 * off, so only its new start time reveals this.
 */
function endedWithBoot(row: GuestRow, held: UsageSample | undefined, context: GuestContext): boolean {
  if (row.state !== 'stopped' || !held || context.stoppedByPerson.has(row.id)) return false
  const bootedAt = context.nodes.get(row.node)?.startedAt ?? 0
  return context.before.get(row.id)?.node === row.node && bootedAt > held.startedAt + startSlackSec
}

type Identity = Pick<GuestRow, 'id' | 'vmid' | 'kind' | 'node'>

function toGuest(
  identity: Identity,
  raw: PveResource,
  moved: UsageSample | undefined,
  context: GuestContext & { sharedLinks: ReadonlySet<string | null> },
): GuestRow {
  const before = context.before.get(identity.id)
  const seen = stateOf(raw, context.nodes.get(identity.node))
  const template = raw.template === undefined ? (before?.template ?? false) : Boolean(raw.template)
  const numbers = seen.state === 'unknown' || seen.state === 'stopped' ? noNumbers : numbersOf(raw, moved, before)
  const config = context.configs.get(identity.id)
  const addresses = mergeAddresses(config?.addresses, context.reportedAddresses.get(identity.id))
  const confirmed = (config?.webPage && context.extras?.confirmedPage(identity.id)) ?? null
  // A restore replaces the notes, and must not end the checks of the page. Another link in them does.
  const isConfirmed = confirmed !== null && (config?.webPage?.written ?? confirmed) === confirmed
  // Avoid spreads, so that V8 allocates one object of the exact size. Thousands of rows are built per poll.
  return {
    id: identity.id,
    vmid: identity.vmid,
    kind: identity.kind,
    node: identity.node,
    // PVE forgets the name of a guest five minutes after its node was lost.
    name:
      raw.name ??
      before?.name ??
      (seen.unknown === 'node-offline' ? context.extras?.lastName?.(identity.id) : null) ??
      null,
    state: seen.state,
    rawState: raw.status === undefined || raw.status === 'unknown' ? (before?.rawState ?? 'unknown') : raw.status,
    unknown: seen.unknown,
    template,
    // A guest that was off when its node failed does not count as lost.
    offOnPurpose:
      seen.state === 'stopped'
        ? purposeOf(identity.id, { template, ha: raw.hastate }, context)
        : seen.unknown === 'node-offline' || seen.unknown === 'node-silent'
          ? (before?.offOnPurpose ?? null)
          : null,
    address: addresses[0] ?? null,
    addresses,
    webPage: isConfirmed ? confirmed : null,
    proposedWebPage: isConfirmed ? null : suggestWebPage(config?.webPage, addresses[0], context.sharedLinks),
    lastBackup: context.extras?.lastBackup(identity.id) ?? null,
    // A restored copy may have the same MAC address, but cannot run at the same time as the original.
    ...(config?.runsSteward && raw.status !== 'stopped' && { runsSteward: true as const }),
    lock: raw.lock ?? null,
    tags: before && before.tags.join(';') === (raw.tags ?? '') ? before.tags : parseTags(raw.tags).slice(),
    pool: raw.pool ?? null,
    ha: raw.hastate ?? null,
    startedAt: numbers.startedAt,
    cpu: numbers.cpu,
    memory: numbers.memory,
    diskUsed: numbers.diskUsed,
    netIn: numbers.netIn,
    netOut: numbers.netOut,
    diskRead: numbers.diskRead,
    diskWrite: numbers.diskWrite,
    cpuMax: raw.maxcpu ?? before?.cpuMax ?? null,
    memoryMax: raw.maxmem ?? before?.memoryMax ?? null,
    diskMax: raw.maxdisk ?? before?.diskMax ?? null,
    lostWithNode: false,
    pageCheck: null,
    frozen: false,
    brokenByUpdate: false,
    beingChanged: false,
    obstacle: null,
    downSince: null,
  }
}

/**
 * Determines a guest's state. PVE reports a lost node's guests as "running" for five minutes, which would hide the
 * failure.
 */
function stateOf(raw: PveResource, node: NodeRow | undefined): { state: GuestState; unknown: UnknownReason | null } {
  if (node?.state === 'offline' && node.unknown === 'node-silent') return { state: 'unknown', unknown: 'node-silent' }
  if (node?.ghost || node?.state === 'offline') return { state: 'unknown', unknown: 'node-offline' }
  // PVE's data dates from before the failure.
  if (node?.unknown === 'starting') return { state: 'unknown', unknown: 'starting' }
  // To back up a stopped VM, PVE starts its QEMU process without booting it.
  if (raw.status === 'prelaunch' && raw.lock === 'backup') return { state: 'stopped', unknown: null }
  const state = states[raw.status ?? 'unknown'] ?? 'other'
  if (state === 'unknown')
    return { state, unknown: node?.state === 'unknown' || node?.stalledSince ? 'statistics-stalled' : 'not-read-yet' }
  return { state, unknown: node?.stalledSince ? 'statistics-stalled' : null }
}

type Numbers = Pick<
  GuestRow,
  'startedAt' | 'cpu' | 'memory' | 'diskUsed' | 'netIn' | 'netOut' | 'diskRead' | 'diskWrite'
>
const noNumbers: Numbers = {
  startedAt: null,
  cpu: null,
  memory: null,
  diskUsed: null,
  netIn: null,
  netOut: null,
  diskRead: null,
  diskWrite: null,
}

function numbersOf(raw: PveResource, moved: UsageSample | undefined, before: GuestRow | undefined): Numbers {
  if (!moved) return noNumbers
  return {
    startedAt: moved.startedAt,
    cpu: stabilizeLoad(before?.cpu, raw.cpu),
    memory: stabilizeBytes(before?.memory, known(raw.mem), raw.maxmem),
    // QEMU guests always report 0 here: PVE cannot read the usage of their disks.
    diskUsed: raw.type === 'lxc' ? stabilizeBytes(before?.diskUsed, known(raw.disk), raw.maxdisk) : null,
    netIn: stabilizeRate(before?.netIn, moved.rates.netIn),
    netOut: stabilizeRate(before?.netOut, moved.rates.netOut),
    diskRead: stabilizeRate(before?.diskRead, moved.rates.diskRead),
    diskWrite: stabilizeRate(before?.diskWrite, moved.rates.diskWrite),
  }
}

/** 0 means that PVE could not read the value, because every guest uses some memory and space (PVE/LXC.pm vmstatus). */
const known = (bytes: number | undefined) => (bytes === 0 ? undefined : bytes)

/** HA starts its guests whether or not they start at boot. */
const wantedByHa = new Set<string | undefined>([
  'started',
  'fence',
  'recovery',
  'error',
  'relocate',
  'migrate',
  'request_start',
  'request_start_balance',
])

function purposeOf(
  id: string,
  { template, ha }: { template: boolean; ha: string | undefined },
  context: GuestContext,
): OffOnPurpose | null {
  if (template) return 'template'
  if (context.stoppedByPerson.has(id)) return 'stopped-by-person'
  if (context.lostWithNode.has(id) || context.failedToStart.has(id) || wantedByHa.has(ha)) return null
  const config = context.configs.get(id)
  return config && !config.startsAtBoot && !hasLeftUsers(id, context) ? 'not-started-at-boot' : null
}

/** A guest with a web page or a tile is relied on, so it is not off on purpose when it stops without a task. */
function hasLeftUsers(id: string, { before, extras }: GuestContext): boolean {
  const last = before.get(id)
  if (!last || (last.state !== 'running' && last.downSince === null)) return false
  return last.webPage !== null || extras?.isOnBoard?.(id) === true
}

const countersOf = (raw: PveResource) => ({
  netIn: raw.netin ?? 0,
  netOut: raw.netout ?? 0,
  diskRead: raw.diskread ?? 0,
  diskWrite: raw.diskwrite ?? 0,
})

/** PVE separates tags by ";" and also accepts "," and spaces (pve-common: PVE/JSONSchema.pm, format pve-tag-list). */
export const parseTags = (text: string | undefined) =>
  text === undefined ? [] : text.split(/[;,\s]+/).filter((tag) => tag !== '')
