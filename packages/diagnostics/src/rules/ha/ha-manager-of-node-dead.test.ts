import { expect, test } from 'vitest'
import type { PveHaRow } from '../../engine/rule-input.ts'
import { manager, service } from '../../testing/ha.ts'
import { findingsOf, node, now, read, subjectsOf } from '../../testing/inputs.ts'
import { haManagerOfNodeDead } from './ha-manager-of-node-dead.ts'

const dead = 'old timestamp - dead?, watchdog standby'
const facts = (rows: PveHaRow[], names = ['alder', 'birch']) => ({
  ha: read(rows),
  nodes: read(names.map((name) => node(name))),
})

test('accepts nodes whose managers all work', () => {
  const rows = [service(510), manager('alder'), manager('birch', 'idle, watchdog standby')]
  expect(subjectsOf(haManagerOfNodeDead, facts(rows))).toEqual([])
})

test('reports a dead manager, and explains the guests on its node', () => {
  const rows = [service(510), service(511, { node: 'birch' }), manager('alder', dead)]
  expect(findingsOf(haManagerOfNodeDead, facts(rows))).toMatchObject([
    { subject: { id: 'alder/lrm' }, params: { node: 'alder', guests: 1 }, explains: [{ kind: 'guest', id: '510' }] },
  ])
})

test('ignores removed nodes, and clusters without HA guests', () => {
  expect(subjectsOf(haManagerOfNodeDead, facts([manager('alder', dead)]))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, facts([service(510), manager('former', dead)]))).toEqual([])
  const ignored = service(510, { request_state: 'ignored' })
  expect(subjectsOf(haManagerOfNodeDead, facts([ignored, manager('alder', dead)]))).toEqual([])
})

test('gives a node time after a boot', () => {
  const rows = read([service(510), manager('alder', dead)])
  const booted = (values: Parameters<typeof node>[1]) => ({ ha: rows, nodes: read([node('alder', values)]) })
  expect(subjectsOf(haManagerOfNodeDead, booted({ startedAt: now - 60 }))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, booted({ unknown: 'starting' }))).toEqual([])
  expect(subjectsOf(haManagerOfNodeDead, booted({ startedAt: now - 600 }))).toHaveLength(1)
})

test('handles missing values', () => {
  expect(subjectsOf(haManagerOfNodeDead, facts([service(510), { id: 'lrm:alder', type: 'lrm' }]))).toEqual([])
})
