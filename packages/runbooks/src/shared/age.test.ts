import { expect, test } from 'vitest'
import { ageWithUnit } from './age.ts'

test('an age counts completed units, as in problems and on pages', () => {
  expect(ageWithUnit(33.9 * 86_400)).toEqual({ unit: 'days', count: 33 })
  expect(ageWithUnit(5.9 * 3600)).toEqual({ unit: 'hours', count: 5 })
})
