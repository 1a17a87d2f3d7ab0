import { expect, test } from 'vitest'
import { fitToScales, labelledTimes, roundScaleMax } from './scale.ts'

const table = (...values: (number | null)[]) => ({ times: values.map((_, index) => index), values: [values] })
const mib = 1024 ** 2

test.each([
  [[0, null], false, 1],
  [[0.3, 3.1], false, 4],
  [[82], false, 100],
  [[82 * mib], true, 100 * mib],
  [[290 * mib], true, 400 * mib],
  [[900 * mib], true, 1024 * mib],
  [[1010 * mib], true, 1024 * mib],
])('the scale of %j ends at a round value', (values, isBinary, top) => {
  expect(roundScaleMax(table(...values), isBinary)).toBe(top)
})

test('a day has four times, the inner ones on the hour', () => {
  const to = new Date(2026, 11, 26, 9, 14).getTime() / 1000
  const clocks = labelledTimes(to - 86_400, to).map((time) => new Date(time * 1000).toTimeString().slice(0, 5))
  expect(clocks).toEqual(['09:14', '17:00', '01:00', '09:14'])
})

test('a line with its own scale is stretched to the first, and keeps its gaps', () => {
  const { plotted, secondTop } = fitToScales(
    {
      times: [1, 2],
      values: [
        [5, 40],
        [null, 3072],
      ],
    },
    { max: 100 },
    { isBinary: true },
  )
  expect([plotted.values[1], secondTop]).toEqual([[null, 75], 4096])
})
