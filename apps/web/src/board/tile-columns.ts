/** The aspect ratio at which a tile is most legible from three metres. */
const idealRatio = 1.6

/** The number of columns that gives the largest tiles of a good shape while all of them fit on the screen. */
export function bestTileColumnCount(tiles: number, width: number, height: number): number {
  let best = { columns: 1, size: 0 }
  for (let columns = 1; columns <= Math.max(1, tiles); columns += 1) {
    const rows = Math.ceil(tiles / columns)
    const size = Math.min(width / columns / idealRatio, height / rows)
    if (size > best.size) best = { columns, size }
  }
  return best.columns
}
