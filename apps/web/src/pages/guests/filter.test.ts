import type { GuestRow } from '@steward/contracts'
import { guestRow as guest } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { asksForTemplates, filterGuests, extractFilterTokens } from './filter.ts'
import { sortAndGroupGuests, toGrouping, toSort } from './sort-and-group.ts'

const guests = [
  guest(100, { name: 'web', tags: ['prod'] }),
  guest(101, { name: 'Database', node: 'birch', lock: 'backup', tags: ['db', 'prod'] }),
  guest(102, { name: 'mail', kind: 'lxc', state: 'stopped', offOnPurpose: 'not-started-at-boot' }),
  guest(103, { name: 'sick', state: 'io-error' }),
]
const ids = (found: readonly GuestRow[]) => found.map(({ id }) => id)

test('search terms match names, IDs, tags, nodes and locks', () => {
  expect(ids(filterGuests(guests, { q: 'DATA' }))).toEqual(['101'])
  expect(ids(filterGuests(guests, { q: '10 prod' }))).toEqual(['100', '101'])
  expect(ids(filterGuests(guests, { q: 'backup' }))).toEqual(['101'])
  expect(ids(filterGuests(guests, { q: 'lock:backup' }))).toEqual(['101'])
  expect(ids(filterGuests(guests, { q: '-prod' }))).toEqual(['102', '103'])
})

test('keys are joined by and, their values by or', () => {
  expect(ids(filterGuests(guests, { node: 'alder,birch', tag: 'prod' }))).toEqual(['100', '101'])
  expect(ids(filterGuests(guests, { state: 'trouble,off' }))).toEqual(['102', '103'])
  expect(ids(filterGuests(guests, { state: 'locked' }))).toEqual(['101'])
  expect(ids(filterGuests(guests, { kind: 'lxc' }))).toEqual(['102'])
})

test('every address and the web page are searched', () => {
  const addresses = ['192.168.1.5', 'fd00::5'].map((text) => ({ text, toldAt: 1 }))
  const known = [...guests, guest(104, { addresses, webPage: 'https://films.lan/' })]
  for (const q of ['1.5', 'fd00::5', 'films']) expect(ids(filterGuests(known, { q }))).toEqual(['104'])
})

test('guests with problems can be combined with other states', () => {
  expect(ids(filterGuests(guests, { state: 'problems,off' }, ({ id }) => id === '100'))).toEqual(['100', '102'])
})

test('templates are only listed for an address that asks for them', () => {
  expect(asksForTemplates({ state: 'running,templates' })).toBe(true)
  expect(asksForTemplates({ q: 'debian state:templates' })).toBe(true)
  expect(asksForTemplates({ q: '-state:templates', state: 'stopped' })).toBe(false)
})

test('a single node has no heading', () => {
  expect([toGrouping('node', 1), toGrouping(undefined, 3)]).toEqual(['none', 'node'])
})

test('complete key:value terms become tokens', () => {
  expect(extractFilterTokens('web node:alder lock:backup state:')).toEqual({
    rest: 'web lock:backup state:',
    tokens: [{ key: 'node', value: 'alder' }],
  })
})

test('groups keep their order in every sort, and guests without a group come last', () => {
  expect(ids(sortAndGroupGuests(guests, toSort('-id'), 'node'))).toEqual(['103', '102', '100', '101'])
  expect(ids(sortAndGroupGuests(guests, toSort(undefined), 'tag'))).toEqual(['101', '100', '102', '103'])
  expect(ids(sortAndGroupGuests(guests, toSort('nonsense'), 'none'))).toEqual(['101', '102', '103', '100'])
})
