import { expect, test } from 'vitest'
import { worstImpact } from './impact.ts'

test('the impact of several changes has the longest downtime and the greatest loss, in any order', () => {
  const none = { downtime: 'none', data: 'none', says: null } as const
  const shutdown = { downtime: 'off', data: 'none', says: null } as const
  const reset = { downtime: 'restart', data: 'unsaved-work', says: { key: 'reset' } } as const
  const worst = { downtime: 'off', data: 'unsaved-work', says: { key: 'reset' } }
  expect(worstImpact(none, shutdown, reset)).toEqual(worst)
  expect(worstImpact(reset, shutdown, none)).toEqual(worst)
  expect(worstImpact(none)).toEqual(none)
})
