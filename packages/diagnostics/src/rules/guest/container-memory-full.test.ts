import { expect, test } from 'vitest'
import { findingsOf, guest, testReading, subjectsOf } from '../../testing/inputs.ts'
import { containerMemoryFull } from './container-memory-full.ts'

const facts = (used: number | null, max: number | null, more = {}) => ({
  guestUsage: testReading([guest(101, { kind: 'lxc', memory: used, memoryMax: max, ...more })]),
})

test('accepts usage below the threshold', () => {
  expect(subjectsOf(containerMemoryFull, facts(94, 100))).toEqual([])
})

test('reports usage from the threshold on', () => {
  expect(findingsOf(containerMemoryFull, facts(95, 100))).toMatchObject([
    { severity: 'warning', params: { percent: 95 } },
  ])
})

test('ignores VMs, whose number has another meaning, and stopped containers', () => {
  expect(subjectsOf(containerMemoryFull, facts(99, 100, { kind: 'qemu' }))).toEqual([])
  expect(subjectsOf(containerMemoryFull, facts(99, 100, { state: 'stopped' }))).toEqual([])
})

test('reports nothing for unknown, zero and negative values', () => {
  for (const [used, max] of [
    [null, 100],
    [5, null],
    [5, 0],
    [-5, 100],
  ] as const)
    expect(subjectsOf(containerMemoryFull, facts(used, max))).toEqual([])
})
