import type { BoardTile, GuestRow } from '@steward/contracts'
import { guestVerdict } from '@steward/verdicts'
import type { ConfirmedPage } from '../../data/store/tables/web-pages.ts'
import type { PrivateAccess } from './request.ts'

/** A web page to check. */
export type PageTarget = {
  id: string
  url: string
  /** null: no request may be sent before an administrator approves it. */
  access: PrivateAccess | null
  /** `paused`: its guest is not running. `excused`: failures do not count. */
  mode: 'checked' | 'excused' | 'paused'
  /** Its guest is stopped, so earlier results say nothing about its next start. */
  isStopped: boolean
}

export type WatchedTile = Pick<BoardTile, 'id' | 'name' | 'watches' | 'isCaredFor'>
export type GuestLookup = (cluster: string, vmid: string) => GuestRow | undefined

/** Services get this long after their guest's start before failures begin to count. */
const bootSec = 120

/** A guest that ran when its node's statistics stalled. Only its web page shows whether it still works. */
export const isUnreported = ({ unknown, rawState }: GuestRow): boolean =>
  unknown === 'statistics-stalled' && rawState === 'running'

function modeOf(guests: readonly (GuestRow | undefined)[], now: number): PageTarget['mode'] {
  const runs = (guest: GuestRow | undefined): guest is GuestRow =>
    guest !== undefined &&
    (isUnreported(guest) ||
      guestVerdict({ ...guest, pageCheck: { state: 'up', status: null, since: null } }).state === 'works')
  if (!guests.every(runs)) return 'paused'
  const isExcused = guests.some(
    (guest) => guest.beingChanged || isUnreported(guest) || now - (guest.startedAt ?? 0) < bootSec,
  )
  return isExcused ? 'excused' : 'checked'
}

export const guestPageId = (cluster: string, { vmid, guestSince, url }: ConfirmedPage): string =>
  `${cluster}/${vmid}/${guestSince} ${url}`

export function guestPageTarget(
  { cluster, page, guest }: { cluster: string; page: ConfirmedPage; guest: GuestRow | undefined },
  tiles: readonly WatchedTile[],
  now: number,
): PageTarget {
  const { url, trust } = page
  // Only administrators edit boards, so a tile with this URL has their consent.
  const onTiles = tiles.flatMap(({ watches }) => watches.filter((subject) => subject.id === url))
  const isApproved = trust === 'approved' || onTiles.some((subject) => subject.kind === 'url' && subject.isOpened)
  const own = trust === 'admin' || onTiles.length > 0 ? (guest?.addresses.map(({ text }) => text) ?? []) : null
  const mode = guest?.webPage === url ? modeOf([guest], now) : 'paused'
  return {
    id: guestPageId(cluster, page),
    url,
    access: isApproved ? 'any' : own,
    mode,
    isStopped: guest?.state === 'stopped',
  }
}

type UrlSubject = Extract<BoardTile['watches'][number], { kind: 'url' }>

export const tilePageId = (tile: string, { id, isOpened }: UrlSubject): string => `${tile}/${isOpened} ${id}`

/** The guest whose own web page a tile's URL is, or was when it was added. */
export function ownerOfTileUrl(subject: UrlSubject, watches: BoardTile['watches'], guestOf: GuestLookup) {
  const owner = watches.find(
    ({ kind, cluster, id }) => kind === 'guest' && guestOf(cluster, id)?.webPage === subject.id,
  )
  return subject.pageOf ?? (owner ? { cluster: owner.cluster, vmid: owner.id } : null)
}

/** The URLs on a tile that are no guest's own page. They depend on the tile's guests. */
export function tilePageTargets(tile: WatchedTile, guestOf: GuestLookup, now: number): PageTarget[] {
  const guests = tile.watches.flatMap(({ kind, cluster, id }) => (kind === 'guest' ? (guestOf(cluster, id) ?? []) : []))
  const isStopped = guests.some(({ state }) => state === 'stopped')
  const ofGuests = modeOf(guests, now)
  const mode = tile.isCaredFor && ofGuests === 'checked' ? 'excused' : ofGuests
  return tile.watches.flatMap((subject) =>
    subject.kind === 'url' && ownerOfTileUrl(subject, tile.watches, guestOf) === null
      ? [
          {
            id: tilePageId(tile.id, subject),
            url: subject.id,
            access: subject.isOpened ? 'any' : 'none',
            mode,
            isStopped,
          },
        ]
      : [],
  )
}
