import { expect, test } from 'vitest'
import { createRootTickets } from './root-tickets.ts'

test('a root ticket serves one run of one user, until it is dropped or two hours have passed', () => {
  let now = 0
  const tickets = createRootTickets({ now: () => now, monotonic: () => now } as never)
  const auth = { ticket: 'root' } as never
  for (const run of [1, 2]) tickets.put(run, 'ann', auth)
  tickets.drop(2)
  expect([tickets.of(1, 'ann'), tickets.of(1, 'bob'), tickets.of(2, 'ann')]).toEqual([auth, null, null])
  now = 2 * 3_600_000
  expect(tickets.of(1, 'ann')).toBeNull()
  tickets.put(3, 'ann', auth)
  tickets.clear()
  expect(tickets.of(3, 'ann')).toBeNull()
})
