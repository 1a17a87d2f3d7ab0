import { expect, test } from 'vitest'
import { seriesBlockIndexOf, seriesBlockSec, timeSeriesFromBlocks, withBlockValue } from './history-blocks.ts'

const step = 3600
const at = seriesBlockSec * 700 + 5 * step

test('values keep their place across the edge of a block', () => {
  const first = withBlockValue(null, { at, step, value: 7 })
  const last = withBlockValue(withBlockValue(first, { at: at + step, step, value: 8 }), {
    at: seriesBlockSec * 701 - 1,
    step,
    value: 9,
  })
  const next = withBlockValue(null, { at: seriesBlockSec * 701, step, value: 10 })
  const blocks = [
    { block: seriesBlockIndexOf(at), points: last },
    { block: 701, points: next },
  ]
  expect(timeSeriesFromBlocks(blocks, step, { from: at, to: at + step, maxPoints: 100 })).toEqual({
    from: at,
    step,
    values: [7, 8],
  })
  expect(
    timeSeriesFromBlocks(blocks, step, {
      from: seriesBlockSec * 701 - 2 * step,
      to: seriesBlockSec * 701 + step,
      maxPoints: 100,
    }).values,
  ).toEqual([null, 9, 10, null])
})

test('of several values the highest is kept, and missing readings are a gap', () => {
  const points = withBlockValue(withBlockValue(null, { at, step, value: 3 }), { at: at + step, step, value: 5 })
  const run = timeSeriesFromBlocks([{ block: 700, points }], step, { from: at, to: at + 3 * step, maxPoints: 2 })
  expect(run).toEqual({ from: at, step: 2 * step, values: [5, null] })
})
