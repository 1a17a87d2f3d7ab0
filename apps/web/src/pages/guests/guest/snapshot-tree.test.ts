import { expect, test } from 'vitest'
import { toSnapshotTree } from './snapshot-tree.ts'

const shape = (lines: ReturnType<typeof toSnapshotTree>) =>
  lines.map(({ snapshot, depth }) => `${depth} ${snapshot.name}`)

test('snapshots are listed under their parents', () => {
  const tree = toSnapshotTree([
    { name: 'current', parent: 'b' },
    { name: 'b', parent: 'a', snaptime: 20 },
    { name: 'a', snaptime: 10 },
    { name: 'c', parent: 'a', snaptime: 30 },
  ])
  expect(shape(tree)).toEqual(['0 a', '1 b', '2 current', '1 c'])
  expect(tree[2]?.isNow).toBe(true)
})

test('missing parents and cycles lose no snapshot', () => {
  expect(shape(toSnapshotTree([{ name: 'a', parent: 'gone' }]))).toEqual(['0 a'])
  expect(
    shape(
      toSnapshotTree([
        { name: 'a', parent: 'b' },
        { name: 'b', parent: 'a' },
      ]),
    ),
  ).toEqual(['0 a', '0 b'])
})
