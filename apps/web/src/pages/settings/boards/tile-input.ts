import type { BoardTile } from '@steward/contracts'

/** A tile without what only replies have. */
export const toTileInput = (tile: BoardTile): BoardTile => ({
  ...tile,
  watches: tile.watches.map((subject) => {
    if (subject.kind === 'url') return subject
    const { isReplaced: _, ...input } = subject
    return input
  }),
})
