import { expect, test } from 'vitest'
import { nextNight } from './next-night.ts'

const at = (text: string) => Math.floor(new Date(text).getTime() / 1000)

test.each([
  ['2026-12-22T22:10', '2026-12-23T02:00', '2026-12-23T05:00'],
  ['2026-12-23T01:59', '2026-12-23T02:00', '2026-12-23T05:00'],
  ['2026-12-23T02:00', '2026-12-24T02:00', '2026-12-24T05:00'],
  ['2026-12-31T23:59', '2027-01-01T02:00', '2027-01-01T05:00'],
])('asked at %s, the next night begins at %s', (now, from, until) => {
  expect(nextNight(at(now))).toEqual({ from: at(from), until: at(until) })
})
