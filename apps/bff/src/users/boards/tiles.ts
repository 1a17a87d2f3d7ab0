import type { BoardTile, GuestRow, RunImpact, TileState, TileSubject } from '@steward/contracts'
import { oldestLastBackupAt, type BackupWatch } from './backups.ts'
import type { BoardClusterState } from './cluster-state.ts'
import { isReplacedGuest } from './replaced-guests.ts'

type Question = {
  seen: (cluster: string) => BoardClusterState | null
  /** The effect of a running change on this object; null if there is none. */
  workOn: (subject: TileSubject) => RunImpact['downtime'] | null
  /** Whether a running change has rebooted or shut down the object's node. */
  stopsNode?: (subject: TileSubject) => boolean
  /** Whether a web address answers; null if not known yet. */
  answers: (url: string, isOpened: boolean) => boolean | null
  backups: BackupWatch
  now: number
}

/** Older readings say nothing about the present, and a board must not promise a service that does not work. */
const freshSec = 90

const worst = ['broken', 'unknown', 'cared-for', 'off', 'works'] as const

/** A tile has the worst state of its objects. A broken object that is being repaired counts as under maintenance. */
export function tileStateOf({ watches, isCaredFor }: Pick<BoardTile, 'watches' | 'isCaredFor'>, question: Question) {
  const states = watches.map((subject) => stateOfOne(subject, question))
  const state: TileState = worst.find((one) => states.includes(one)) ?? 'unknown'
  return isCaredFor && state !== 'works' ? 'cared-for' : state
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

function stateOfOne(subject: TileSubject, question: Question): TileState {
  const { seen, workOn, stopsNode = () => false, answers, backups, now } = question
  if (subject.kind === 'url') {
    const { pageOf } = subject
    if (pageOf && seen(pageOf.cluster)?.guests.get(pageOf.vmid)?.webPage !== subject.id) return 'unknown'
    const works = answers(subject.id, subject.isOpened)
    return works === null ? 'unknown' : works ? 'works' : 'broken'
  }
  if (subject.kind === 'backup') return backups(subject.cluster)?.jobs.get(subject.id)?.state ?? 'unknown'
  const cluster = seen(subject.cluster)
  if (!cluster || isReplacedGuest(subject) || cluster.readAt === null || now - cluster.readAt > freshSec)
    return 'unknown'
  const works = worksOf(subject, cluster)
  const work = workOn(subject)
  // An object that failed with its node is down, not under maintenance, unless a run switched that node off.
  if (works === false && isLost(subject, cluster) && !stopsNode(subject)) return 'broken'
  // PVE calls a guest running while it restarts.
  if (work === 'restart' || work === 'off') return 'cared-for'
  if (works === null) return 'unknown'
  if (works) return 'works'
  if (work !== null) return 'cared-for'
  return subject.kind === 'guest' && cluster.guests.get(subject.id)?.offOnPurpose === 'stopped-by-person'
    ? 'off'
    : 'broken'
}

const isLost = ({ kind, id }: TileSubject, { guests, nodes }: BoardClusterState): boolean =>
  kind === 'guest' ? guests.get(id)?.unknown === 'node-offline' : kind === 'node' && nodes.get(id)?.state === 'offline'

/** While a split begins or heals, the cluster misses a node that answers Steward, or has not been asked again yet. */
const mayRun = ({ node, unknown }: GuestRow, { quorum }: BoardClusterState): boolean =>
  unknown === 'starting' ||
  (unknown === 'node-offline' &&
    (quorum?.views ?? []).some((view) => view.node === node && (view.notAsked === 'not-yet' || view.online !== null)))

/** Whether a tile's object is up; null if unknown. */
function worksOf({ kind, id }: Pick<TileSubject, 'kind' | 'id'>, cluster: BoardClusterState): boolean | null {
  const { guests, nodes, storages } = cluster
  if (kind === 'guest') {
    const guest = guests.get(id)
    // The guest went off with its node, whatever PVE still reports.
    if (guest?.lostWithNode) return mayRun(guest, cluster) ? null : false
    if (cluster.isSuspect?.(id)) return null
    return guest && guest.unknown === null && guest.state !== 'unknown' ? guest.state === 'running' : null
  }
  if (kind === 'node') {
    const state = nodes.get(id)?.state ?? 'unknown'
    return state === 'unknown' ? null : state === 'online'
  }
  const storage = storages.get(id)
  return storage?.state === 'available' ? true : null
}
