import type { BoardReply } from '@steward/contracts'

/**
 * The storage key of the cached board. A tablet that starts while Steward is unreachable shows its tiles with an
 * unknown state.
 */
const place = 'board'
/** The minimum interval between saves: photos are large, and a tablet's flash memory wears out. */
const everySec = 300

export type CachedBoard = { reply: Extract<BoardReply, { state: 'shown' }>; heardAt: number }

let last = { version: -1, power: '', at: 0 }

export function saveCachedBoard(reply: BoardReply, heardAt: number): void {
  if (reply.state !== 'shown') return clearCachedBoard()
  const { version } = reply.board
  // This may be the last message before Steward goes off.
  const power = reply.board.power?.state ?? ''
  if (version === last.version && power === last.power && Math.abs(heardAt - last.at) < everySec) return
  last = { version, power, at: heardAt }
  try {
    localStorage.setItem(place, JSON.stringify({ reply, heardAt } satisfies CachedBoard))
  } catch {
    // Storage is full or blocked, so the board will start without a cached copy.
  }
}

export function readCachedBoard(): CachedBoard | null {
  try {
    return JSON.parse(localStorage.getItem(place) ?? 'null')
  } catch {
    return null
  }
}

export function clearCachedBoard(): void {
  last = { version: -1, power: '', at: 0 }
  try {
    localStorage.removeItem(place)
  } catch {
    // Storage is blocked, so there is nothing to remove.
  }
}
