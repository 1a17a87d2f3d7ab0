import { expect, test } from 'vitest'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestPageUnchecked } from './guest-page-unchecked.ts'

test('reports pages that wait for approval or were never reached', () => {
  const guests = (['needs-approval', 'never-reached', 'pending', 'up', 'down'] as const).map((state, index) =>
    guest(100 + index, { webPage: 'http://a.lan/', pageCheck: { state, status: null, since: 1 } }),
  )
  expect(subjectsOf(guestPageUnchecked, { guests: testReading(guests) })).toEqual(['guest/100', 'guest/101'])
})
