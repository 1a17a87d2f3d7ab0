import type { TileView } from '@steward/contracts'
import type { BoardStrings } from './strings.ts'

/** A one-sentence summary of all tiles. It names the worst state, and claims no more about the rest than they show. */
export function boardHeadline(tiles: readonly TileView[], strings: BoardStrings): string {
  const broken = tiles.filter(({ state, pressed }) => state === 'broken' && pressed?.state !== 'running')
  const [first, second] = broken
  if (second) return strings.manyBroken(broken.length)
  if (first) return strings.oneBroken(first.name)
  const doing = tiles.find(({ pressed }) => pressed?.state === 'running')
  if (doing?.pressed) return strings.doingHead[doing.pressed.action](doing.name)
  const reported = tiles.find(({ report }) => report?.fixedAt === null)
  if (reported) return strings.reportedHead(reported.name)
  if (tiles.some(({ state }) => state === 'unknown')) return strings.unknownHead
  const caredFor = tiles.find(({ state }) => state === 'cared-for')
  if (caredFor) return strings.careHead(caredFor.name)
  const off = tiles.filter(({ state }) => state === 'off')
  if (off[0]) return off.length === 1 ? strings.oneOff(off[0].name) : strings.manyOff(off.length)
  return tiles.length === 0 ? '' : strings.allWell
}
