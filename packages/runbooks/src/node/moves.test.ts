import { expect, test } from 'vitest'
import { gib } from '../testing/samples.ts'
import { nodesByFreeMemory } from './moves.ts'

test('nodes with nearly the same free memory keep their order between readings', () => {
  expect(
    nodesByFreeMemory(
      new Map([
        ['pve2', 10.1 * gib],
        ['pve3', 10.3 * gib],
        ['pve4', 30 * gib],
      ]),
    ),
  ).toEqual(['pve4', 'pve2', 'pve3'])
  expect(
    nodesByFreeMemory(
      new Map([
        ['pve3', 10.2 * gib],
        ['pve2', 10.4 * gib],
        ['pve4', 30 * gib],
      ]),
    ),
  ).toEqual(['pve4', 'pve2', 'pve3'])
})
