import type { FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { withoutForbiddenEvidence } from './log-evidence.ts'

const journal = { kind: 'journal', node: 'ash', at: 1 }

test.each([
  ['a forbidden log', journal, false, true],
  ['a permitted log', journal, true, undefined],
  ['a cause without a log', null, false, undefined],
])('only a forbidden log is marked as hidden: %s', (_, source, isAllowed, expected) => {
  const row = { explanation: { cause: null, lines: [], source, ruledOut: [] } } as unknown as FindingRow
  const shown = withoutForbiddenEvidence(row, { user: 'kim@pve', may: () => isAllowed })
  expect(shown.explanation?.isLogHidden).toBe(expected)
})
