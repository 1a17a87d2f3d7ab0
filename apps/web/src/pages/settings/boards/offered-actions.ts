import { type BoardTile, type TileAction, tileActions } from '@steward/contracts'
import { type TileSubjectChoice, tileSubjectKey } from './use-subjects.ts'

/** The actions that can be allowed for a tile. Nothing on a board could start Steward again after a shutdown. */
export function offeredActions(
  { watches }: Pick<BoardTile, 'watches'>,
  guests: readonly TileSubjectChoice[],
): TileAction[] {
  const own = new Set(guests.filter(({ runsSteward }) => runsSteward).map(tileSubjectKey))
  const hasOther = watches.some((watch) => watch.kind === 'guest' && !own.has(tileSubjectKey(watch)))
  return tileActions.filter((action) => action !== 'shutdown' || hasOther)
}
