import { expect, test } from 'vitest'
import { displayedOutcome } from './audit-outcome.ts'

test.each([
  ['R-4 guest/101 web undone', 'undone'],
  ['R-4 guest/101 undone cancelled for lena@pve override: a, b', 'cancelled'],
  ['R-4', 'refused'],
  ['user undone', 'refused'],
])('a refusal with the detail "%s" is shown as %s', (detail, shown) => {
  expect(displayedOutcome({ outcome: 'refused', detail })).toBe(shown)
})
