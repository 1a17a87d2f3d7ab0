/** Readings are stored in blocks of thirty days with a fixed place for each step, so that a year of them is small. */
export const seriesBlockSec = 30 * 86_400

export const seriesBlockIndexOf = (at: number) => Math.floor(at / seriesBlockSec)

/** Four bytes per value keep disk sizes exact to a millionth. NaN means "not read". */
export function withBlockValue(
  held: Uint8Array | null,
  { at, step, value }: { at: number; step: number; value: number },
) {
  const values = held === null ? new Float32Array(seriesBlockSec / step).fill(Number.NaN) : unpackBlock(held)
  values[Math.floor((at % seriesBlockSec) / step)] = value
  return Buffer.from(values.buffer)
}

/** Copied, because a blob from the database may not be aligned to four bytes. */
export const unpackBlock = (bytes: Uint8Array): Float32Array => new Float32Array(new Uint8Array(bytes).buffer)

export type SeriesBlock = { block: number; points: Uint8Array }
export type TimeSeries = { from: number; step: number; values: (number | null)[] }

/**
 * The values of some blocks as one series between two times, reduced to about `most` points. Each point keeps the
 * highest value, because users look for peaks.
 */
export function timeSeriesFromBlocks(
  blocks: readonly SeriesBlock[],
  step: number,
  { from, to, maxPoints }: { from: number; to: number; maxPoints: number },
): TimeSeries {
  const byBlock = new Map(blocks.map(({ block, points }) => [block, unpackBlock(points)]))
  const first = Math.floor(from / step)
  const count = Math.floor(to / step) - first + 1
  const every = Math.max(1, Math.ceil(count / maxPoints))
  const perBlock = seriesBlockSec / step
  const valueAt = (slot: number) => byBlock.get(Math.floor(slot / perBlock))?.[slot % perBlock] ?? Number.NaN
  const values = Array.from({ length: Math.ceil(count / every) }, (_, index) => {
    const read = Array.from({ length: every }, (_each, offset) => valueAt(first + index * every + offset)).filter(
      (value) => !Number.isNaN(value),
    )
    return read.length === 0 ? null : Math.max(...read)
  })
  return { from: first * step, step: step * every, values }
}
