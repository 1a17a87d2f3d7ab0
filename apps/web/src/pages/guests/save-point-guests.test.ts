import { expect, test } from 'vitest'
import { savePointGuests } from './save-point-guests.ts'

const shown = [
  { id: '100', template: false, runsSteward: true },
  { id: '101', template: false },
  { id: '102', template: true },
] as const

test('a save point includes the guest in which Steward runs only if it is selected', () => {
  expect(savePointGuests(shown, [])).toEqual({ vmid: '101' })
  expect(savePointGuests(shown, ['100', '101'])).toEqual({ vmid: '100,101' })
})
