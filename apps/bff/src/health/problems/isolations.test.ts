import type { NodeRow } from '@steward/contracts'
import { guestRow, nodeRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { trackIsolations, type Isolation, type IsolationFacts } from './isolations.ts'

const cutOff = { state: 'cut-off', downSince: 5000 } as const
const offline = { state: 'offline', downSince: 5000, startedAt: null } as const
const booted = { startedAt: 5090 }
const change = { run: 12, node: 'a', at: 4990 }
const reset = { bootedAt: 5090, guests: ['photos'] }

test.each<[string, Partial<NodeRow>[], Partial<IsolationFacts>, object | null]>([
  ['boots after it was cut off was reset', [cutOff, offline, booted], {}, { ...reset, run: null }],
  ['boots after a change took it offline was reset', [offline, booted], { change }, { ...reset, run: 12 }],
  ['boots after the others were lost was reset', [{}, booted], { quorum: { state: 'lost', views: [] } }, reset],
  ['vanishes and boots may have lost power', [offline, booted], {}, null],
  [
    'vanishes during another node’s change may have lost power',
    [offline, booted],
    { change: { ...change, node: 'b' } },
    null,
  ],
  ['has no watchdog was not reset', [cutOff, booted], { armed: [] }, null],
  ['regains quorum was not reset', [cutOff, {}, booted], {}, null],
  ['is rebooted by a user was not reset', [cutOff, { ...offline, shutdownAt: 5010 }, booted], {}, null],
])('a node that %s', (_, states, given, expected) => {
  const guests = new Map([['100', guestRow(100, { node: 'a', name: 'photos' })]])
  let isolations: ReadonlyMap<string, Isolation> = new Map()
  for (const [index, state] of states.entries()) {
    const nodes = new Map([['a', nodeRow('a', { startedAt: 1, ...state })]])
    isolations = trackIsolations(
      isolations,
      { nodes, guests, quorum: { state: 'quorate', views: [] }, armed: ['a'], change: null, ...given },
      5000 + index * 100,
    )
  }
  expect([...isolations.values()]).toMatchObject(expected ? [expected] : [])
})
