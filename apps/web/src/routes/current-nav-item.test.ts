import { expect, test } from 'vitest'
import { currentNavItem } from './current-nav-item.ts'

test.each([
  ['/c/lab', undefined, 'overview'],
  ['/c/lab/guests/105/hardware', undefined, 'guests'],
  ['/c/lab/guests/templates', undefined, 'templates'],
  ['/c/lab/cluster/quorum', undefined, 'cluster'],
  ['/c/lab/updates', undefined, 'updates'],
  ['/c/lab/versions/guest', undefined, 'history'],
  ['/c/lab/runs/12', undefined, 'history'],
  ['/c/lab/runs/ask', 'guest-config', 'guests'],
  ['/c/lab/runs/ask', 'template-create', 'templates'],
  ['/c/lab/runs/new', 'zfs-scrub', 'nodes'],
  ['/c/lab/runs/new', 'node-power', 'nodes'],
  ['/c/lab/runs/new', 'node-update', 'updates'],
  ['/c/lab/runs/new', 'corosync-edit', 'cluster'],
  ['/c/constructor/constructor', undefined, null],
  ['/settings/boards/new', undefined, 'boards'],
  ['/settings/audit', undefined, 'settings'],
])('%s with runbook %s belongs to %s', (pathname, runbook, place) => {
  expect(currentNavItem({ pathname, runbook })).toBe(place)
})

test('users who only see their own guests get an item of their short navigation', () => {
  const placeOf = (pathname: string) => currentNavItem({ pathname, hasOwnGuests: true })
  expect(['/c/lab/guests/105', '/c/lab/runs/ask', '/c/lab/runs/3', '/c/lab/activity'].map(placeOf)).toEqual([
    'mine',
    'mine',
    'runs',
    'activity',
  ])
})
