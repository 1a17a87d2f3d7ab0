import { expect, test } from 'vitest'
import { node, now, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { nodeRebootedLately } from './node-rebooted-lately.ts'

const minute = 60
const startedAt = now - 20 * minute
const older = task({ startedAt: startedAt - 500 * minute })
const facts = (tasks: ReturnType<typeof task>[], started: number | null = startedAt) => ({
  nodes: testReading([node('alder', { startedAt: started })]),
  tasks: testReading(tasks),
})

test('reports a boot until the threshold', () => {
  expect(subjectsOf(nodeRebootedLately, facts([task({ startedAt: now - 9999 })], now - 60 * minute))).toEqual([])
  expect(subjectsOf(nodeRebootedLately, facts([task({ startedAt: now - 9999 })], now - 59 * minute))).toHaveLength(1)
})

test('reports a node that booted twenty minutes ago without stopping its guests first', () => {
  expect(paramsOf(nodeRebootedLately, facts([older]))).toMatchObject({ node: 'alder', minutes: 20 })
})

test('ignores a regular shutdown', () => {
  const stopall = task({ type: 'stopall', subject: '', startedAt: startedAt - 3 * minute })
  expect(subjectsOf(nodeRebootedLately, facts([older, stopall]))).toEqual([])
  const longAgo = { ...stopall, startedAt: startedAt - 31 * minute }
  expect(subjectsOf(nodeRebootedLately, facts([longAgo]))).toHaveLength(1)
})

test('ignores a node whose task list does not reach back far enough', () => {
  expect(subjectsOf(nodeRebootedLately, facts([]))).toEqual([])
  expect(subjectsOf(nodeRebootedLately, facts([task({ startedAt: startedAt + 5 })]))).toEqual([])
  expect(subjectsOf(nodeRebootedLately, facts([{ ...older, node: 'birch' }]))).toEqual([])
})

test('reports nothing for a missing value and one in the future', () => {
  expect(subjectsOf(nodeRebootedLately, facts([older], null))).toEqual([])
  expect(subjectsOf(nodeRebootedLately, facts([older], now + 900))).toEqual([])
})

test('reports a crash soon after a regular reboot', () => {
  const reboot = [
    task({ type: 'stopall', startedAt: startedAt - 9 * minute }),
    task({ type: 'startall', startedAt: startedAt - 7 * minute }),
  ]
  expect(subjectsOf(nodeRebootedLately, facts(reboot))).toHaveLength(1)
})
