import { expect, test } from 'vitest'
import { emptyHistory } from './power-policy.ts'
import { statusOf } from './status.ts'

test.each([
  [null, true],
  [{ reason: 'bypass', since: 0 }, false],
])('with the gap %j, the automatic shutdown can run, and is ready: %s', (gap, isReady) => {
  const stored = { history: emptyHistory, rehearsal: null, automatic: { obstacle: null } }
  const { automatic } = statusOf({ stored, gap, reading: null, failure: null } as never, null)
  expect(automatic).toMatchObject({ isReady, canRun: true })
})
