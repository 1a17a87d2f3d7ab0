import { expect, test } from 'vitest'
import { inEnglish } from './english-messages.ts'

test.each([
  [1, 'Update web'],
  [2, 'Update 2 guests'],
])('the singular form wins over a key without a suffix: %d', (count, expected) => {
  expect(inEnglish({ key: 'guest-update.title-many', params: { count, name: 'web' } })).toBe(expected)
})
