import { bestTileColumnCount } from './tile-columns.ts'

const clamp = (min: number, value: number, max: number): number => Math.max(min, Math.min(max, value))
const minTileHeightPx = 72
const minTextPx = 14

/** Sizes the text and the tiles so that they fill the board. */
export function fitBoard(board: HTMLElement, list: HTMLElement): void {
  const set = (name: string, px: number) => board.style.setProperty(name, `${px}px`)
  const shortSide = Math.min(board.clientWidth, board.clientHeight)
  const gap = Math.round(shortSide * 0.017)
  set('--board-gap', gap)
  set('--board-headline', clamp(24, shortSide * 0.06, 72))
  set('--board-notice', clamp(16, shortSide * 0.03, 32))

  // The list gets the room that the headline has left.
  const { clientWidth, clientHeight, childElementCount } = list
  const columns = bestTileColumnCount(childElementCount, clientWidth, clientHeight)
  const rows = Math.max(1, Math.ceil(childElementCount / columns))
  const width = (clientWidth + gap) / columns - gap
  const height = Math.max(minTileHeightPx, Math.floor((clientHeight - 1 + gap) / rows - gap))
  list.style.gridTemplateColumns = `repeat(${columns}, minmax(0, 1fr))`
  list.style.gridAutoRows = `${height}px`

  const name = clamp(15, Math.min(height * 0.18, width * 0.1), 80)
  set('--tile-name', name)
  set('--tile-trouble', Math.max(minTextPx, name * 0.85))
  set('--tile-works', Math.max(minTextPx, name * 0.62))
  set('--tile-note', Math.max(minTextPx, name * 0.5))
}
