import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { newGuestsOf } from './new-guests.ts'

const guest = { ...guestRow(900), node: 'alder', memoryMax: 2 * 1024 ** 3 }

test('clones are named and addressed while the form is filled in', () => {
  expect(newGuestsOf('guest-clones', { guest, typed: { name: 'web-#', count: '2', ip: '192.168.1.51/24' } })).toEqual([
    { name: 'web-1', node: 'alder', address: '192.168.1.51', memory: guest.memoryMax },
    { name: 'web-2', node: 'alder', address: '192.168.1.52', memory: guest.memoryMax },
  ])
})

test('half-typed values give what is known so far', () => {
  expect(
    newGuestsOf('guest-clones', { guest, typed: { name: 'web', count: 'x', ip: '192.168.', memory: '512' } }),
  ).toEqual([{ name: 'web', node: 'alder', address: null, memory: 512 * 1024 ** 2 }])
  expect(newGuestsOf('guest-clones', { guest, typed: { name: ' ', count: '999999' } })).toEqual([])
})
