import type { BoardTile, PageCheck, RunImpact, StorageRow, TileCause, TileState, TileSubject } from '@steward/contracts'
import { guestVerdict, storageVerdict, type GuestVerdict, nodeVerdict } from '@steward/verdicts'
import {
  isUnreported,
  ownerOfTileUrl,
  tilePageId,
  tilePageTargets,
  type GuestLookup,
  type WatchedTile,
} from '../health/web-checks/targets.ts'
import { oldestLastBackupAt, type BackupWatch } from './backups.ts'
import type { BoardClusterState } from './cluster-state.ts'
import { isReplacedGuest } from './replaced-guests.ts'

type Question = {
  seen: (cluster: string) => BoardClusterState | null
  /** The effect of a running change on this object; null if there is none. */
  workOn: (subject: TileSubject) => RunImpact['downtime'] | null
  /** Whether a running change has rebooted or shut down the object's node. */
  stopsNode?: (subject: TileSubject) => boolean
  pageCheckOf: (id: string) => PageCheck
  backups: BackupWatch
  now: number
}

/** Older readings say nothing about the present, and a board must not promise a service that does not work. */
const freshSec = 90

const isCurrent = ({ isUnreadable, readAt }: BoardClusterState, now: number): boolean =>
  !isUnreadable && readAt !== null && now - readAt <= freshSec

const worst = ['broken', 'unknown', 'cared-for', 'off', 'works'] as const

type Reason = Omit<TileCause, 'subject'>

function stateOfSubject(subject: TileSubject, tile: WatchedTile, question: Question): TileState {
  const state = subject.kind === 'url' ? stateOfUrl(subject, tile, question) : stateOfOne(subject, question)
  return state === 'works' && mayBeFailingApplication(subject, tile, question) ? 'unknown' : state
}

/**
 * A guest can have several applications, and only a page of the tile shows that its own one works. A redirect or a
 * refusal does not: a sign-in proxy also sends those for a dead application.
 */
function mayBeFailingApplication(subject: TileSubject, tile: WatchedTile, { seen, pageCheckOf }: Question): boolean {
  const guestOf: GuestLookup = (cluster, vmid) => seen(cluster)?.guests.get(vmid)
  const guest =
    subject.kind === 'url'
      ? ownerOfTileUrl(subject, tile.watches, guestOf)
      : subject.kind === 'guest' && { cluster: subject.cluster, vmid: subject.id }
  if (!guest || !seen(guest.cluster)?.hasFailingApplication?.(guest.vmid)) return false
  return !tile.watches.some((page) => {
    if (page.kind !== 'url') return false
    const owner = ownerOfTileUrl(page, tile.watches, guestOf)
    const check = owner ? guestOf(owner.cluster, owner.vmid)?.pageCheck : pageCheckOf(tilePageId(tile.id, page))
    return Math.floor((check?.status ?? 0) / 100) === 2
  })
}

function worstSubjectOf(tile: WatchedTile, question: Question) {
  return tile.watches
    .map((subject) => ({ subject, state: stateOfSubject(subject, tile, question) }))
    .toSorted((a, b) => worst.indexOf(a.state) - worst.indexOf(b.state))[0]
}

/** A tile has the worst state of its objects. A broken object that is being repaired counts as under maintenance. */
export function tileStateOf(tile: WatchedTile, question: Question): TileState {
  const state = worstSubjectOf(tile, question)?.state ?? 'unknown'
  return tile.isCaredFor && state !== 'works' ? 'cared-for' : state
}

/** The object that decides a tile's state, and what is wrong with it; null if the tile works. */
export function tileCauseOf(tile: WatchedTile, question: Question): TileCause | null {
  const found = worstSubjectOf(tile, question)
  if (!found || found.state === 'works') return null
  const { subject, state } = found
  if (state === 'broken') return { subject, ...failureOf(subject, tile, question) }
  if (state !== 'unknown') return { subject, reason: state === 'off' ? 'off' : 'changing' }
  if (subject.kind === 'url') return { subject, reason: 'page-unchecked' }
  const cluster = question.seen(subject.cluster)
  const isMissing = subject.kind === 'guest' && cluster?.readAt && !cluster.guests.has(subject.id)
  return { subject, reason: isMissing || isReplacedGuest(subject) ? 'gone' : 'no-data' }
}

function failureOf(subject: TileSubject, tile: WatchedTile, { seen, pageCheckOf }: Question): Reason {
  const cluster = seen(subject.cluster)
  switch (subject.kind) {
    case 'guest':
      return guestFailureOf(cluster, subject.id)
    case 'url': {
      const owner = ownerOfTileUrl(subject, tile.watches, (id, vmid) => seen(id)?.guests.get(vmid))
      return owner
        ? guestFailureOf(seen(owner.cluster), owner.vmid)
        : pageFailureOf(pageCheckOf(tilePageId(tile.id, subject)))
    }
    case 'node': {
      const node = cluster?.nodes.get(subject.id)
      return { reason: node && nodeVerdict(node).reason === 'cut-off' ? 'cut-off' : 'unavailable' }
    }
    case 'storage': {
      const storage = cluster?.storages.get(subject.id)
      return { reason: storage && storageStateOf(storage) === 'full' ? 'full' : 'unavailable' }
    }
    case 'backup':
      return { reason: 'backup' }
  }
}

const pageFailureOf = (check: PageCheck | null): Reason =>
  check?.status ? { reason: 'page-error', detail: String(check.status) } : { reason: 'page-silent' }

function guestFailureOf(cluster: BoardClusterState | null, vmid: string): Reason {
  const guest = cluster?.guests.get(vmid)
  if (!guest) return { reason: 'gone' }
  const { reason } = guestVerdict(guest, cluster?.quorum)
  switch (reason) {
    case 'node-offline':
      return { reason, detail: guest.node }
    case 'web-page':
      return pageFailureOf(guest.pageCheck)
    case 'internal-error':
    case 'guest-panicked':
      return { reason: 'crashed' }
    case 'prelaunch':
      return { reason: 'paused' }
    case 'shutdown':
      return { reason: 'stopped' }
    default:
      return { reason: reason ?? (guest.state === 'stopped' ? 'stopped' : 'no-data') }
  }
}

/** When the earliest outage of a tile's guests, storages and URLs began; null if that is not known. */
export function tileOutageStartOf({ id, watches }: WatchedTile, { seen, pageCheckOf }: Question): number | null {
  const times = watches.flatMap((subject) => {
    if (subject.kind === 'guest') {
      const cluster = seen(subject.cluster)
      return cluster?.downSince?.(subject.id) ?? cluster?.guests.get(subject.id)?.downSince ?? []
    }
    if (subject.kind === 'storage') return seen(subject.cluster)?.storages.get(subject.id)?.fault?.since ?? []
    if (subject.kind === 'node') return seen(subject.cluster)?.nodes.get(subject.id)?.downSince ?? []
    if (subject.kind !== 'url') return []
    if (subject.pageOf) return seen(subject.pageOf.cluster)?.guests.get(subject.pageOf.vmid)?.downSince ?? []
    const { state, since } = pageCheckOf(tilePageId(id, subject))
    return state === 'down' ? (since ?? []) : []
  })
  return times.length === 0 ? null : Math.min(...times)
}

/** The time of the oldest last backup of its objects; null if one of them has none, as far as is known. */
export function tileBackupTimeOf({ watches }: Pick<BoardTile, 'watches'>, backups: BackupWatch): number | null {
  const saved = watches.filter(({ kind }) => kind === 'guest' || kind === 'backup')
  return oldestLastBackupAt(
    saved.map((subject) => {
      const { cluster, kind, id } = subject
      const known = isReplacedGuest(subject) ? null : backups(cluster)
      return (kind === 'guest' ? known?.guests.get(id) : known?.jobs.get(id)) ?? { okAt: null }
    }),
  )
}

/** A file system without free space can still be read, but nothing can be saved on it. */
function storageStateOf(storage: StorageRow) {
  const { state } = storageVerdict(storage)
  const { free, used, max } = storage
  const isFull = Boolean(max) && (free ?? (max ?? 0) - (used ?? 0)) <= 0
  return state === 'usable' && isFull ? 'full' : state
}

const byVerdict: Record<GuestVerdict['state'], TileState> = {
  works: 'works',
  down: 'broken',
  off: 'off',
  changing: 'cared-for',
  unknown: 'unknown',
}
const byStorageVerdict = { usable: 'works', full: 'broken', unusable: 'broken', unknown: 'unknown' } as const
const byPageState: Partial<Record<PageCheck['state'], TileState>> = {
  up: 'works',
  down: 'broken',
  starting: 'cared-for',
}

function stateOfUrl(subject: Extract<TileSubject, { kind: 'url' }>, tile: WatchedTile, question: Question): TileState {
  const guestOf: GuestLookup = (cluster, vmid) => question.seen(cluster)?.guests.get(vmid)
  const owner = ownerOfTileUrl(subject, tile.watches, guestOf)
  if (owner === null) {
    const isPaused = tilePageTargets(tile, guestOf, question.now).some(({ mode }) => mode === 'paused')
    // While a guest of the tile does not run, its state is the tile's.
    return isPaused ? 'off' : (byPageState[question.pageCheckOf(tilePageId(tile.id, subject)).state] ?? 'unknown')
  }
  const guest = guestOf(owner.cluster, owner.vmid)
  if (guest?.webPage !== subject.id) return 'unknown'
  const state = stateOfOne({ cluster: owner.cluster, kind: 'guest', id: owner.vmid }, question)
  return state === 'works' && guest.pageCheck?.state !== 'up' ? 'unknown' : state
}

function stateOfOne(subject: TileSubject, question: Question): TileState {
  const { seen, workOn, stopsNode = () => false, backups, now } = question
  if (subject.kind === 'backup') return backups(subject.cluster)?.jobs.get(subject.id)?.state ?? 'unknown'
  const cluster = seen(subject.cluster)
  if (!cluster || isReplacedGuest(subject) || !isCurrent(cluster, now)) return 'unknown'
  const state = stateInCluster(subject, cluster)
  const work = workOn(subject)
  // An object that failed with its node is down, not under maintenance, unless a run switched that node off.
  if (state === 'broken' && isLost(subject, cluster) && !stopsNode(subject)) return 'broken'
  // PVE calls a guest running while it restarts.
  if (work === 'restart' || work === 'off') return 'cared-for'
  return work !== null && (state === 'broken' || state === 'off') ? 'cared-for' : state
}

const isLost = ({ kind, id }: TileSubject, { guests, nodes }: BoardClusterState): boolean =>
  kind === 'guest' ? guests.get(id)?.unknown === 'node-offline' : kind === 'node' && nodes.get(id)?.state === 'offline'

function stateInCluster({ kind, id }: Pick<TileSubject, 'kind' | 'id'>, cluster: BoardClusterState): TileState {
  const { guests, nodes, storages, quorum } = cluster
  if (kind === 'guest') {
    const guest = guests.get(id)
    // While its node boots or HA moves it, a guest passes through states that make no difference to its users.
    if (guest && cluster.downSince?.(id)) return 'broken'
    if (!guest || (guest.unknown === null && cluster.isSuspect?.(id))) return 'unknown'
    if (isUnreported(guest) && guest.pageCheck?.state === 'up') return 'works'
    return byVerdict[guestVerdict(guest, quorum).state]
  }
  if (kind === 'node') {
    const node = nodes.get(id)
    return node ? byVerdict[nodeVerdict(node).state] : 'unknown'
  }
  const storage = storages.get(id)
  return storage ? byStorageVerdict[storageStateOf(storage)] : 'unknown'
}
