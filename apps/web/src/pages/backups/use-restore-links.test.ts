import { expect, test } from 'vitest'
import { restoreNodeOf } from './use-restore-links.ts'

test.each([
  [['alder', 'birch', 'cedar'], 'cedar'],
  [['alder', 'birch'], 'birch'],
  [['alder'], 'alder'],
  [[], 'birch'],
])('if %j see the storage, a backup is restored on %s', (nodes, node) => {
  const storages = nodes.map((name) => ({
    node: name,
    storage: 'nas',
    shared: true,
    state: 'available',
    unknown: null,
    obstacle: null,
  }))
  expect(restoreNodeOf(storages as never, { storage: 'nas', listedBy: 'birch', home: 'cedar' })).toBe(node)
})
