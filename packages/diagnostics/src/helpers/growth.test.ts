import { expect, test } from 'vitest'
import { forecastDaysUntilFull } from './growth.ts'

const day = 86_400
const points = (used: (index: number) => number, count = 14) =>
  Array.from({ length: count }, (_, index) => ({ at: index * day, used: used(index) }))

test('a straight line has no margin', () => {
  const found = forecastDaysUntilFull(
    points((index) => 100 + index),
    125,
  )
  expect(found?.days).toBeCloseTo(12)
  expect(found?.from).toBeCloseTo(12)
  expect(found?.to).toBeCloseTo(12)
})

test('scattered points have a margin around the same middle, which grows with the scatter', () => {
  const band = (by: number) => {
    const found = forecastDaysUntilFull(
      points((index) => 100 + index * 2 + (index % 2) * by),
      160,
    )
    if (!found?.to) throw new Error('no band')
    expect(found.from).toBeLessThan(found.days)
    expect(found.to).toBeGreaterThan(found.days)
    return found.to - found.from
  }
  expect(band(6)).toBeGreaterThan(band(2))
})

test('if growth itself is uncertain, there is no latest day', () => {
  const seen = [0, 30, 10, 40, 20, 50].map((used, index) => ({ at: index * 0.6 * day, used }))
  expect(forecastDaysUntilFull(seen, 100)).toMatchObject({ to: null })
})

test('returns nothing without growth, without enough history, or if the points make no sense', () => {
  expect(
    forecastDaysUntilFull(
      points(() => 100),
      125,
    ),
  ).toBeNull()
  expect(
    forecastDaysUntilFull(
      points((index) => 100 - index),
      125,
    ),
  ).toBeNull()
  expect(
    forecastDaysUntilFull(
      points((index) => index, 3),
      125,
    ),
  ).toBeNull()
  expect(
    forecastDaysUntilFull(
      points((index) => (index % 2) * 50),
      125,
    ),
  ).toBeNull()
})
