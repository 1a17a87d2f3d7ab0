import type { TileView } from '@steward/contracts'
import type { BoardWords } from './words.ts'

/** A one-sentence summary of all tiles. It names the worst state, and claims no more about the rest than they show. */
export function headline(tiles: readonly TileView[], words: BoardWords): string {
  const broken = tiles.filter(({ state, pressed }) => state === 'broken' && pressed?.state !== 'running')
  const [first, second] = broken
  if (second) return words.manyBroken(broken.length)
  if (first) return words.oneBroken(first.name)
  const doing = tiles.find(({ pressed }) => pressed?.state === 'running')
  if (doing?.pressed) return words.doingHead[doing.pressed.action](doing.name)
  if (tiles.some(({ state }) => state === 'unknown')) return words.unknownHead
  const caredFor = tiles.find(({ state }) => state === 'cared-for')
  if (caredFor) return words.careHead(caredFor.name)
  const off = tiles.filter(({ state }) => state === 'off')
  if (off[0]) return off.length === 1 ? words.oneOff(off[0].name) : words.manyOff(off.length)
  return tiles.length === 0 ? '' : words.allWell
}
