import { expect, test } from 'vitest'
import {
  findingsOf,
  guest,
  isolated,
  node as nodeRow,
  now,
  quorum,
  testReading,
  subjectsOf,
} from '../../testing/inputs.ts'
import { quorumSplit } from './quorum-split.ts'

const view = (node: string, quorate: boolean | null) => ({
  node,
  quorate,
  online: [node],
  readAt: null,
  notAsked: null,
})

test('ignores all other states', () => {
  for (const state of ['quorate', 'lost', 'single-node', 'unknown'] as const)
    expect(subjectsOf(quorumSplit, { quorum: testReading(quorum({ state })) })).toEqual([])
})

test('names both sides, and explains the nodes that are cut off', () => {
  const views = [view('alder', true), view('birch', true), view('cedar', false)]
  expect(findingsOf(quorumSplit, { quorum: testReading(quorum({ state: 'split', views })) })).toMatchObject([
    { params: { inside: 'alder, birch', outside: 'cedar' }, explains: [{ kind: 'node', id: 'cedar' }] },
  ])
})

test('leaves out nodes whose view is not known', () => {
  const views = [view('alder', true), view('birch', null), view('cedar', false)]
  expect(findingsOf(quorumSplit, { quorum: testReading(quorum({ state: 'split', views })) })[0]?.evidence).toHaveLength(
    2,
  )
})

test('announces a reset with its guests, until the watchdog has had its time', () => {
  const paramsAfter = (seconds: number) =>
    findingsOf(quorumSplit, {
      quorum: testReading(quorum({ state: 'split', views: [view('alder', false), view('birch', true)] })),
      guests: testReading([guest(100), guest(200, { node: 'birch' })]),
      observed: isolated('alder', { since: now - seconds }),
    })[0]?.params
  expect(paramsAfter(10)).toMatchObject({ context: 'ha', nodes: 'alder', names: 'guest-100' })
  expect(paramsAfter(80)).not.toHaveProperty('context')
})

test.each([
  [4, 300, true],
  [4, 1, false],
  [15, 300, false],
])('a node was lost %i s ago, and its services were read %i s ago: waits for them: %s', (lostSec, readSec, waits) => {
  const [found] = findingsOf(quorumSplit, {
    quorum: testReading(quorum({ state: 'split', views: [view('alder', false), view('birch', true)] })),
    nodes: testReading([nodeRow('alder', { state: 'cut-off', downSince: now - lostSec })]),
    nodeServices: { read: new Map([['alder', { ...testReading([]), readAt: now - readSec }]]), missing: new Map() },
  })
  expect(found?.unsure ?? false).toBe(waits)
})
