import { expect, test } from 'vitest'
import { buildDayOf } from './build-day.ts'

test.each(['20261026-2643', '20261026', '10.3-20261026.0'])('the build %s is of 26 October', (build) => {
  expect(buildDayOf(build)).toBe(new Date(2026, 9, 26, 12).getTime() / 1000)
})

test.each(['3.24.4', '20261326', null])('the build %s has no day', (build) => {
  expect(buildDayOf(build)).toBeNull()
})
