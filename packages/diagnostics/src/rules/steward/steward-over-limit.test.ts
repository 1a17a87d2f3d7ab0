import { expect, test } from 'vitest'
import { findingsOf, testReading } from '../../testing/inputs.ts'
import { stewardOverLimit } from './steward-over-limit.ts'

test('warns while a limit is exceeded, and names it', () => {
  expect(findingsOf(stewardOverLimit, { overload: testReading(null) })).toEqual([])
  const overload = testReading({ of: 'heap', value: 512, max: 268 } as const)
  expect(findingsOf(stewardOverLimit, { overload })).toMatchObject([
    { severity: 'warning', params: { context: 'heap', value: 512, max: 268 } },
  ])
})
