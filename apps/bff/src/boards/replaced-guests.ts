import type { BoardTile, TileSubject } from '@steward/contracts'

/** When the current guest took over its VMID from another one; 0 if it is the first. */
export type GuestSince = (cluster: string, vmid: string) => number

type Tiled = { tiles: BoardTile[] }
type Watched = Exclude<TileSubject, { kind: 'url' }>

const mapGuests = <Board extends Tiled>(board: Board, change: (guest: Watched) => Watched): Board => ({
  ...board,
  tiles: board.tiles.map((tile) => ({
    ...tile,
    watches: tile.watches.map((subject) => (subject.kind === 'guest' ? change(subject) : subject)),
  })),
})

/** Ties newly chosen VMIDs to the guests that have them now. */
export const bindTilesToCurrentGuests = <Board extends Tiled>(board: Board, sinceOf: GuestSince): Board =>
  mapGuests(board, (guest) => ({ ...guest, guestSince: guest.guestSince ?? sinceOf(guest.cluster, guest.id) }))

/** Marks the guests whose VMID has passed to another one. Boards of earlier releases mean the first guest. */
export const markReplacedGuests = <Board extends Tiled>(board: Board, sinceOf: GuestSince): Board =>
  mapGuests(board, ({ guestSince = 0, ...guest }) => {
    const since = sinceOf(guest.cluster, guest.id)
    // A cluster that was connected again knows no former guests.
    return { ...guest, guestSince, ...(since !== 0 && since !== guestSince && { isReplaced: true }) }
  })

export const isReplacedGuest = (subject: TileSubject): boolean =>
  subject.kind === 'guest' && subject.isReplaced === true

type Move = { cluster: string; from: string; to: string; sinceOf: (vmid: string) => number }

export const withMovedTiles = <Board extends Tiled>(board: Board, { cluster, from, to, sinceOf }: Move): Board =>
  mapGuests(board, (guest) =>
    guest.cluster === cluster && guest.id === from && [0, guest.guestSince ?? 0].includes(sinceOf(from))
      ? { ...guest, id: to, guestSince: sinceOf(to) }
      : guest,
  )
