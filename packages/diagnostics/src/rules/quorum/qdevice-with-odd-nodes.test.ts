import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { qdeviceWithOddNodes } from './qdevice-with-odd-nodes.ts'

const facts = (nodes: number, device = true) => ({
  quorum: testReading(
    quorum({
      votes: Array.from({ length: nodes }, (_, index) => ({ node: `node${index}`, votes: 1, present: true })),
      qdevice: device ? { state: 'Connected', host: null, votes: Math.max(1, nodes - 1) } : null,
    }),
  ),
})

test('accepts even numbers, and clusters without a QDevice', () => {
  expect(subjectsOf(qdeviceWithOddNodes, facts(2))).toEqual([])
  expect(subjectsOf(qdeviceWithOddNodes, facts(4))).toEqual([])
  expect(subjectsOf(qdeviceWithOddNodes, facts(3, false))).toEqual([])
})

test('reports three nodes with a QDevice', () => {
  expect(paramsOf(qdeviceWithOddNodes, facts(3))).toMatchObject({ nodes: 3, votes: 2 })
})

test('reports nothing for an unknown number of nodes, and a single node', () => {
  expect(subjectsOf(qdeviceWithOddNodes, facts(0))).toEqual([])
  expect(subjectsOf(qdeviceWithOddNodes, facts(1))).toEqual([])
})
