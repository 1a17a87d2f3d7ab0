import { expect, test } from 'vitest'
import { runRule } from '../../engine/run-rules.ts'
import { inputsOf, findingsOf, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeVersionEndOfLife } from './node-version-end-of-life.ts'

const nodes = (...versions: (string | null)[]) =>
  testReading(versions.map((version, index) => node(`node${index}`, { version })))
const at = (now: number) =>
  runRule(nodeVersionEndOfLife, inputsOf({ nodes: nodes('8.4.21') }), {
    profile: 'home',
    now,
    switches: new Map(),
    thresholds: new Map(),
    ignores: () => false,
  })

test('accepts a supported release', () => {
  expect(subjectsOf(nodeVersionEndOfLife, { nodes: nodes('9.2.11', '10.0.1') })).toEqual([])
})

test('reports one problem for each release, with its nodes', () => {
  expect(findingsOf(nodeVersionEndOfLife, { nodes: nodes('8.4.21', '8.4.1', '7.4.3') })).toMatchObject([
    { severity: 'warning', params: { release: 7, ends: '2024-07', nodes: 'node2' } },
    { severity: 'warning', params: { release: 8, ends: '2026-08', nodes: 'node0, node1' } },
  ])
})

test('is a notice in the last two months, and not reported earlier', () => {
  const end = Date.UTC(2026, 8, 1) / 1000
  expect(at(end - 62 * 86_400).state).toBe('ok')
  expect(at(end - 60 * 86_400)).toMatchObject({ findings: [{ severity: 'notice' }] })
  expect(at(end)).toMatchObject({ findings: [{ severity: 'warning', params: { context: 'ended' } }] })
})

test('reports nothing for unknown versions', () => {
  expect(subjectsOf(nodeVersionEndOfLife, { nodes: nodes(null, '', 'x') })).toEqual([])
})
