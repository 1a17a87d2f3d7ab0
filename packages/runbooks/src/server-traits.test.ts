import { keptRunbooks } from '@steward/contracts'
import { expect, test } from 'vitest'
import { runbooks } from './registry.ts'

test('the history limit keeps the runs that renumber guests', () => {
  const renumbering = runbooks.filter(({ traits }) => traits?.renumbered).map(({ id }) => id)
  expect(renumbering).not.toEqual([])
  expect(keptRunbooks).toEqual(expect.arrayContaining(renumbering))
})
