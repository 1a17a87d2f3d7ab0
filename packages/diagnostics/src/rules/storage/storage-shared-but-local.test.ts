import { expect, test } from 'vitest'
import { node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { storageSharedButLocal } from './storage-shared-but-local.ts'

const facts = (type: string, shared: number | undefined, count = 2) => ({
  storageConfig: testReading([{ storage: 'tank', type, shared }]),
  nodes: testReading(['alder', 'birch'].slice(0, count).map((name) => node(name))),
})

test('accepts local storages, really shared ones, and single nodes', () => {
  expect(subjectsOf(storageSharedButLocal, facts('btrfs', undefined))).toEqual([])
  expect(subjectsOf(storageSharedButLocal, facts('nfs', 1))).toEqual([])
  expect(subjectsOf(storageSharedButLocal, facts('btrfs', 1, 1))).toEqual([])
})

test('ignores directories, because they may be mounted network file systems', () => {
  expect(subjectsOf(storageSharedButLocal, facts('dir', 1))).toEqual([])
})

test('reports a Btrfs pool that is marked as shared', () => {
  expect(subjectsOf(storageSharedButLocal, facts('btrfs', 1))).toEqual(['storage/tank'])
})

test('reports nothing for a missing type', () => {
  expect(subjectsOf(storageSharedButLocal, facts('', 1))).toEqual([])
})
