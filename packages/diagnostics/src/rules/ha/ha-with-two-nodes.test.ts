import { expect, test } from 'vitest'
import type { PveHaRow } from '../../engine/rule-input.ts'
import { haFencingRow, haServiceRow } from '../../testing/ha.ts'
import { findingsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haWithTwoNodes } from './ha-with-two-nodes.ts'

const facts = (nodes: string[], rows: PveHaRow[], device = false) => ({
  ha: testReading(rows),
  quorum: testReading(
    quorum({
      votes: nodes.map((node) => ({ node, votes: 1, present: true })),
      qdevice: device ? { state: 'Connected', host: null, votes: 1 } : null,
    }),
  ),
})

test('accepts three nodes, a QDevice, and clusters without HA guests', () => {
  expect(subjectsOf(haWithTwoNodes, facts(['a', 'b', 'c'], [haServiceRow(510)]))).toEqual([])
  expect(subjectsOf(haWithTwoNodes, facts(['a', 'b'], [haServiceRow(510)], true))).toEqual([])
  expect(subjectsOf(haWithTwoNodes, facts(['a', 'b'], []))).toEqual([])
})

test('reports two nodes with an HA guest', () => {
  expect(findingsOf(haWithTwoNodes, facts(['a', 'b'], [haServiceRow(510)]))).toMatchObject([
    { params: { first: 'a', second: 'b', guests: 1 }, explains: [{ kind: 'cluster', id: 'qdevice' }] },
  ])
})

test('ignores guests in the state ignored, and a disarmed HA, because neither causes a reset', () => {
  expect(subjectsOf(haWithTwoNodes, facts(['a', 'b'], [haServiceRow(510, { request_state: 'ignored' })]))).toEqual([])
  expect(subjectsOf(haWithTwoNodes, facts(['a', 'b'], [haServiceRow(510), haFencingRow('disarmed')]))).toEqual([])
})

test('reports nothing for a missing number of votes', () => {
  expect(subjectsOf(haWithTwoNodes, facts([], [haServiceRow(510)]))).toEqual([])
})
