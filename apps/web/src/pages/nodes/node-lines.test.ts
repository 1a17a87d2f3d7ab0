import { guestRow as guest, nodeRow as node } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { sortNodeLines, filterNodeLines, nodeFilterStateOf, toNodeLines } from './node-lines.ts'

test('each node is of one state, and only a sound one counts as online', () => {
  expect(nodeFilterStateOf(node('a'))).toBe('online')
  expect(nodeFilterStateOf(node('a', { maintenance: true }))).toBe('maintenance')
  expect(nodeFilterStateOf(node('a', { stalledSince: 5, maintenance: true }))).toBe('stalled')
  expect(nodeFilterStateOf(node('a', { state: 'offline' }))).toBe('away')
  expect(nodeFilterStateOf(node('a', { state: 'offline', ghost: true }))).toBe('ghost')
  expect(nodeFilterStateOf(node('a', { state: 'unknown', unknown: 'no-right' }))).toBe('unknown')
})

test('a guest of unknown state makes the running count unknown, and templates are not counted', () => {
  const guests = [guest(1), guest(2, { unknown: 'node-offline' }), guest(3, { template: true, state: 'stopped' })]
  expect(toNodeLines([node('alder')], guests, [])[0]).toMatchObject({ running: null, all: 2 })
  expect(toNodeLines([node('alder')], guests.slice(0, 1), [])[0]).toMatchObject({ running: 1, all: 1 })
})

test('unknown values sort last in both directions', () => {
  const lines = toNodeLines([node('a', { cpu: null }), node('b', { cpu: 0.5 }), node('c', { cpu: 0.2 })], [], [])
  const names = (descending: boolean) =>
    sortNodeLines(lines, { column: 'cpu', descending }).map((line) => line.node.name)
  expect(names(false)).toEqual(['c', 'b', 'a'])
  expect(names(true)).toEqual(['b', 'c', 'a'])
  expect(filterNodeLines(lines, { q: 'B' })).toHaveLength(1)
})
