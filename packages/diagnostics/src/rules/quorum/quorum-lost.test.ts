import type { QuorumView } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { PveHaRow } from '../../engine/rule-input.ts'
import { haManagerRow, haMasterRow, haServiceRow } from '../../testing/ha.ts'
import { findingsOf, now, outcomeOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { quorumLost } from './quorum-lost.ts'

test('ignores a cluster with quorum, a single node and a split', () => {
  for (const state of ['quorate', 'single-node', 'split', 'unknown'] as const)
    expect(subjectsOf(quorumLost, { quorum: testReading(quorum({ state })) })).toEqual([])
})

test('reports lost quorum, with the votes', () => {
  const [finding] = findingsOf(quorumLost, { quorum: testReading(quorum({ state: 'lost', present: 1, mayFail: 0 })) })
  expect(finding).toMatchObject({
    id: 'quorum-lost:cluster/quorum',
    severity: 'critical',
    params: { present: 1, needed: 2 },
  })
})

test('waits while a missing node is being asked, because it may have quorum', () => {
  const unsure = (notAsked: QuorumView['notAsked']) => {
    const views = [{ node: 'birch', quorate: null, online: null, readAt: null, notAsked }]
    return findingsOf(quorumLost, { quorum: testReading(quorum({ state: 'lost', views })) })[0]?.unsure
  }
  expect(unsure('not-yet')).toBe(true)
  expect(unsure('offline')).toBeUndefined()
})

test('shows "?" for an unknown number of votes', () => {
  expect(
    findingsOf(quorumLost, {
      quorum: testReading(quorum({ state: 'lost', present: null, needed: null, expected: null, votes: [] })),
    })[0]?.params,
  ).toEqual({ present: '?', needed: '?', expected: '?', context: 'uncounted' })
})

test('is not checked without its input', () => {
  expect(outcomeOf(quorumLost, {}).state).toBe('not-checked')
})

test('explains the absent nodes if Steward is connected to the side that is cut off', () => {
  const votes = ['alder', 'birch', 'cedar'].map((node) => ({ node, votes: 1, present: node === 'alder' }))
  const [finding] = findingsOf(quorumLost, { quorum: testReading(quorum({ state: 'lost', present: 1, votes })) })
  expect(finding?.explains).toEqual([
    { kind: 'node', id: 'birch' },
    { kind: 'node', id: 'cedar' },
  ])
})

test('names the nodes that HA is about to reset, until the watchdog has had its time', () => {
  const votes = ['alder', 'birch'].map((node) => ({ node, votes: 1, present: node === 'alder' }))
  const paramsAfter = (seconds: number) =>
    findingsOf(quorumLost, {
      quorum: testReading(quorum({ state: 'lost', present: 1, votes })),
      ha: testReading([
        haServiceRow(100),
        haManagerRow('alder'),
        { ...haManagerRow('birch'), timestamp: now - seconds },
      ]),
    })[0]?.params
  expect(paramsAfter(10)).toMatchObject({ context: 'ha', nodes: 'alder' })
  expect(paramsAfter(300)).not.toHaveProperty('context')
})

test('a surviving node without resources is reset too if its agent is still active, but not for being the master', () => {
  const votes = ['alder', 'birch'].map((node) => ({ node, votes: 1, present: node === 'alder' }))
  const resetWith = (...rows: PveHaRow[]) =>
    findingsOf(quorumLost, {
      quorum: testReading(quorum({ state: 'lost', present: 1, votes })),
      ha: testReading([
        haServiceRow(100, { node: 'birch' }),
        { ...haManagerRow('birch'), timestamp: now - 40 },
        ...rows,
      ]),
    })[0]?.params?.['nodes']
  const idle = haManagerRow('alder', 'idle, watchdog standby')
  expect(resetWith(haManagerRow('alder'), haMasterRow('birch'))).toBe('alder')
  expect(resetWith(haManagerRow('alder', 'maintenance mode, watchdog active'), haMasterRow('birch'))).toBe('alder')
  expect(resetWith(haManagerRow('alder', 'maintenance mode, watchdog standby'), haMasterRow('alder'))).toBeUndefined()
  expect(resetWith(idle, haMasterRow('alder'))).toBeUndefined()
  expect(resetWith(idle, haMasterRow('birch'))).toBeUndefined()
})

test('tells running nodes without a link from offline ones', () => {
  const unheard = [
    { node: 'birch', by: ['alder'] },
    { node: 'alder', by: ['birch'] },
  ]
  expect(findingsOf(quorumLost, { quorum: testReading(quorum({ state: 'lost', unheard })) })).toMatchObject([
    { params: { context: 'apart', nodes: 'alder, birch' } },
  ])
})
