import { type BoardTile, type TileAction, tileActions } from '@steward/contracts'
import { type Choice, keyOf } from './use-subjects.ts'

/** The actions that can be allowed for a tile. Nothing on a board could start Steward again after a shutdown. */
export function offeredActions({ watches }: Pick<BoardTile, 'watches'>, guests: readonly Choice[]): TileAction[] {
  const own = new Set(guests.filter(({ runsSteward }) => runsSteward).map(keyOf))
  const hasOther = watches.some((one) => one.kind === 'guest' && !own.has(keyOf(one)))
  return tileActions.filter((action) => action !== 'shutdown' || hasOther)
}
