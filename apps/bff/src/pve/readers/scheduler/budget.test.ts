import { expect, test } from 'vitest'
import { createRequestBudget } from './budget.ts'

test('a batch that takes all its room stays within the budget when polling catches up', () => {
  const budget = createRequestBudget(100)
  while (budget.sustainedRoom(0) > 0) budget.note(0, false)
  while (budget.hasRoom(0, false)) budget.note(0, true)
  expect(budget.lastMinute(0)).toBe(100)
})
