import { expect, test } from 'vitest'
import { findNewestSnapshot } from './newest-snapshot.ts'

const at = (name: string, takenAt: number, parent: string | null = null) => ({ name, takenAt, parent })

test.each([
  ['in the same second', [at('one', 5), at('two', 5, 'one')], 'two'],
  ['after the clock was set back', [at('one', 9), at('two', 5, 'one')], 'two'],
  ['on another branch', [at('base', 1), at('left', 7, 'base'), at('right', 4, 'base')], 'left'],
])('finds the newest snapshot %s, in any order of the list', (_, snapshots, expected) => {
  expect([findNewestSnapshot(snapshots)?.name, findNewestSnapshot(snapshots.toReversed())?.name]).toEqual([
    expected,
    expected,
  ])
})
