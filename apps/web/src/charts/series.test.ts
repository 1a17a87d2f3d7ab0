import { expect, test } from 'vitest'
import { gapsOf, downsampleTable, endWithValue, maxPoints, toChartTable, peakNear } from './series.ts'

test('a value that a reading lacks becomes a gap', () => {
  const table = toChartTable([{ time: 60, cpu: 0.1 }, { time: 120 }, { time: 180, cpu: 0.3 }], ['cpu'])
  expect(table).toEqual({ times: [60, 120, 180], values: [[0.1, null, 0.3]] })
  expect(gapsOf(table)).toEqual([{ from: 60, to: 180 }])
})

test('missing readings are never bridged', () => {
  const at = (time: number) => ({ time, cpu: 0.5 })
  const table = toChartTable([at(60), at(120), at(180), at(600), at(660)], ['cpu'])
  expect(table.times).toEqual([60, 120, 180, 240, 600, 660])
  expect(table.values[0]?.[3]).toBeNull()
  expect(gapsOf(table)).toEqual([{ from: 180, to: 600 }])
})

test('readings are sorted by time, and a series without readings is a single gap', () => {
  expect(
    toChartTable(
      [
        { time: 120, a: 2 },
        { time: 60, a: 1 },
      ],
      ['a'],
    ).values,
  ).toEqual([[1, 2]])
  expect(gapsOf(toChartTable([{ time: 60 }, { time: 120 }], ['a']))).toEqual([{ from: 60, to: 120 }])
})

test('many rows are averaged, and a gap stays a gap', () => {
  expect(downsampleTable({ times: [0, 2, 4, 6, 8], values: [[1, 3, 5, null, 7]] }, 3)).toEqual({
    times: [1, 5, 8],
    values: [[2, null, 7]],
  })
})

test('a press just beside a peak selects the peak, and any other press its own row', () => {
  const values = [2, 3, 2, 2, 90, 100, null]
  expect([0, 2, 4, 6].map((row) => peakNear(values, row, 3))).toEqual([0, 4, 4, 5])
})

test('the current value at the end of a long line is not averaged away', () => {
  const times = Array.from({ length: 1440 }, (_, row) => row)
  const table = endWithValue({ times, values: [times.map(() => 0.5)] }, 0.98)
  expect(downsampleTable(table, maxPoints).values[0]?.slice(-2)).toEqual([0.5, 0.98])
})
