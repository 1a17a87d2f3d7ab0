import type { TileView } from '@steward/contracts'
import type { BoardT } from './strings.ts'

/** A one-sentence summary of all tiles. It names the worst state, and claims no more about the rest than they show. */
export function boardHeadline(tiles: readonly TileView[], t: BoardT): string {
  const broken = tiles.filter(({ state, pressed }) => state === 'broken' && pressed?.state !== 'running')
  const [first, second] = broken
  if (second) return t('manyBroken', { count: broken.length })
  if (first) return t('oneBroken', { name: first.name })
  const doing = tiles.find(({ pressed }) => pressed?.state === 'running')
  if (doing?.pressed) return t(`doingHead-${doing.pressed.action}`, { name: doing.name })
  const reported = tiles.find(({ report }) => report?.fixedAt === null)
  if (reported) return t('reportedHead', { name: reported.name })
  if (tiles.some(({ state }) => state === 'unknown')) return t('unknownHead')
  const caredFor = tiles.find(({ state }) => state === 'cared-for')
  if (caredFor) return t('careHead', { name: caredFor.name })
  const off = tiles.filter(({ state }) => state === 'off')
  if (off[0]) return off.length === 1 ? t('oneOff', { name: off[0].name }) : t('manyOff', { count: off.length })
  return tiles.length === 0 ? '' : t('allWell')
}
