import { expect, test } from 'vitest'
import { now, subjectsOf } from '../../testing/inputs.ts'
import { journalInputs } from '../../testing/journal.ts'
import { journalFlooded } from './journal-flooded.ts'

test.each([
  [null, 0],
  [now - 60, 1],
  [now - 3600, 0],
])('lines skipped at %s give %i notices', (skippedAt, count) => {
  expect(subjectsOf(journalFlooded, journalInputs([], { skippedAt }))).toHaveLength(count)
})
