import { expect, test } from 'vitest'
import { selectedInListOrder, emptySelection, toggleSelection, toggleAll } from './selection.ts'

const order = ['a', 'b', 'c', 'd', 'e']
const ids = (selection: { ids: ReadonlySet<string> }) => [...selection.ids].toSorted()

test('a range follows the one that ends it, in both directions', () => {
  const other = toggleSelection(emptySelection, order, { id: 'd', range: false })
  expect(ids(toggleSelection(other, order, { id: 'b', range: true }))).toEqual(['b', 'c', 'd'])
  const all = toggleAll(emptySelection, order)
  const first = toggleSelection(all, order, { id: 'b', range: false })
  expect(ids(toggleSelection(first, order, { id: 'd', range: true }))).toEqual(['a', 'e'])
})

test('a range whose start is filtered away ticks only its end', () => {
  const first = toggleSelection(emptySelection, order, { id: 'a', range: false })
  expect(ids(toggleSelection(first, ['c', 'd', 'e'], { id: 'e', range: true }))).toEqual(['a', 'e'])
})

test('"select all" selects only the rows that are shown', () => {
  const some = toggleSelection(emptySelection, order, { id: 'e', range: false })
  const all = toggleAll(some, ['a', 'b'])
  expect(ids(all)).toEqual(['a', 'b', 'e'])
  expect(ids(toggleAll(all, ['a', 'b']))).toEqual(['e'])
})

test('what is hidden is counted, what is gone is forgotten', () => {
  const picked = { ids: new Set(['b', 'd', 'gone']), anchor: null }
  expect(selectedInListOrder(picked, ['d', 'c'], order)).toEqual({ chosen: ['d', 'b'], hidden: 1 })
})
