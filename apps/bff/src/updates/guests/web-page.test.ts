import { expect, test } from 'vitest'
import { pageStateOf } from './web-page.ts'

test.each([
  [200, false, 'up'],
  [401, false, 'up'],
  [500, false, 'error'],
  [502, true, 'error'],
  [502, false, 'unreachable'],
  [null, true, 'unreachable'],
])('status %s, direct %s: %s', (status, isDirect, state) => {
  expect(pageStateOf(status, isDirect)).toBe(state)
})
