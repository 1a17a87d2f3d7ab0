import type { LiveMessage } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { fullAccess } from '../pve/permissions/visibility.ts'
import type { Diagnosis } from '../health/problems/diagnosis.ts'
import type { EventStreamHub } from './live/hub.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import { createClusterViews } from './views.ts'

test('a view without an open page is updated at the next request, and later patches start from there', () => {
  let cpu = 0.1
  let watching = 0
  const sent: LiveMessage[] = []
  // The stubs have only the members that the views use.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const hub = {
    watching: () => watching,
    publish: (_, message) => void sent.push(message),
  } as Partial<EventStreamHub> as EventStreamHub
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const poller = { readAt: () => 1000 } as Partial<ClusterPoller> as ClusterPoller
  const nothing = new Map<string, never>()
  const views = createClusterViews({
    originOf: () => ({ since: 0, lastRun: 0 }),
    clock: { now: () => 5, monotonic: () => 5, sleep: () => Promise.resolve() },
    hub,
    incidentsOf: () => [],
    shownOf: () => ({
      guests: new Map([['101', guestRow(101, { cpu })]]),
      nodes: nothing,
      storages: nothing,
      tasks: nothing,
      findings: nothing,
    }),
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    statusOf: () => ({ requestsPerMinute: 0, quorum: { views: [] }, parts: [] }) as never,
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    diagnosisOf: () => ({}) as Diagnosis,
    refresh() {},
  })
  const readView = () => {
    const { view } = views.of(poller, 'home/', fullAccess)
    return { cpu: view.rows('guests')[0]?.cpu, version: view.versions().guests }
  }
  expect(readView()).toEqual({ cpu: 0.1, version: 5 })
  cpu = 0.2
  views.update(poller)
  expect(sent).toEqual([])
  expect(readView()).toEqual({ cpu: 0.2, version: 6 })
  watching = 1
  cpu = 0.3
  views.update(poller)
  expect(sent.find(({ type }) => type === 'patch')).toMatchObject({
    collection: 'guests',
    patch: { from: 6, version: 7, changed: [{ id: '101', cpu: 0.3 }] },
  })
})
