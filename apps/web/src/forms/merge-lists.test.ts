import { expect, test } from 'vitest'
import { mergeLists } from './merge-lists.ts'

test('keeps the additions and removals of both sides', () => {
  expect(mergeLists(['a', 'b', 'c'], ['b', 'c', 'mine'], ['a', 'c', 'theirs'])).toEqual(['c', 'mine', 'theirs'])
})
