import { expect, test } from 'vitest'
import type { PveHaRow } from '../../engine/rule-input.ts'
import { haManagerRow, haServiceRow } from '../../testing/ha.ts'
import { findingsOf, node, now, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haManagerOfNodeDead } from './ha-manager-of-node-dead.ts'

const dead = 'old timestamp - dead?, watchdog standby'
const facts = (rows: PveHaRow[], names = ['alder', 'birch']) => ({
  ha: testReading(rows),
  nodes: testReading(names.map((name) => node(name))),
})

test('accepts nodes whose managers all work', () => {
  const rows = [haServiceRow(510), haManagerRow('alder'), haManagerRow('birch', 'idle, watchdog standby')]
  expect(subjectsOf(haManagerOfNodeDead, facts(rows))).toEqual([])
})

test('reports a dead manager, and explains the guests on its node', () => {
  const rows = [haServiceRow(510), haServiceRow(511, { node: 'birch' }), haManagerRow('alder', dead)]
  expect(findingsOf(haManagerOfNodeDead, facts(rows))).toMatchObject([
    { subject: { id: 'alder/lrm' }, params: { node: 'alder', guests: 1 }, explains: [{ kind: 'guest', id: '510' }] },
  ])
})

test('ignores removed nodes, and clusters without HA guests', () => {
  expect(subjectsOf(haManagerOfNodeDead, facts([haManagerRow('alder', dead)]))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, facts([haServiceRow(510), haManagerRow('former', dead)]))).toEqual([])
  const ignored = haServiceRow(510, { request_state: 'ignored' })
  expect(subjectsOf(haManagerOfNodeDead, facts([ignored, haManagerRow('alder', dead)]))).toEqual([])
})

test('gives a node time after a boot', () => {
  const rows = testReading([haServiceRow(510), haManagerRow('alder', dead)])
  const booted = (values: Parameters<typeof node>[1]) => ({ ha: rows, nodes: testReading([node('alder', values)]) })
  expect(subjectsOf(haManagerOfNodeDead, booted({ startedAt: now - 60 }))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, booted({ unknown: 'starting' }))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, booted({ startedAt: now - 600 }))).toHaveLength(1)
})

test('reports nothing for missing values', () => {
  expect(subjectsOf(haManagerOfNodeDead, facts([haServiceRow(510), { id: 'lrm:alder', type: 'lrm' }]))).toEqual([])
})

test('does not blame a manager while there is no quorum', () => {
  const rows = [haServiceRow(510), haManagerRow('alder', dead), { id: 'quorum', type: 'quorum', quorate: 0 } as const]
  expect(subjectsOf(haManagerOfNodeDead, facts(rows))).toEqual([])
})
