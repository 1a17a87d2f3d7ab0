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

test.each(['settings', 'identity', 'old-backups', 'if-rolled-back', 'if-alive'] as const)(
  'the loss %s hides no data that is lost, and is not hidden by none',
  (data) => {
    const impact = { downtime: 'none', data, says: null } as const
    expect(worstImpact({ ...impact, data: 'none' }, impact).data).toBe(data)
    expect(worstImpact(impact, { ...impact, data: 'lost' }).data).toBe('lost')
  },
)
