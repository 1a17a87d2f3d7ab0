import { expect, test } from 'vitest'
import { locateInterruptedGuests } from './interrupted-guests.ts'

test.each([
  ['rollback', [{ runbook: 'guest-clear-lock', input: { vmid: 101 } }]],
  [null, []],
])('after a failed rollback, a guest with the lock %s is offered %j', (lock, next) => {
  const row = { id: '101', vmid: 101, name: 'web', node: 'alder', state: 'stopped', unknown: null, lock }
  const state = { guests: new Map([['101', row]]), nodes: new Map(), tasks: new Map(), memory: {} }
  const clusterView = { poller: { clusterState: () => state }, view: { access: { row: { guests: () => row } } } }
  const run = {
    runbook: 'guest-update',
    state: 'needs-attention',
    input: { vmid: 101 },
    facts: {},
    steps: [{ state: 'failed' }],
  }
  expect(locateInterruptedGuests(run as never, [], { clusterView } as never)?.next ?? []).toMatchObject(next)
})
