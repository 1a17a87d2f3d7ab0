import type { PlannedAction } from '@steward/contracts'
import { expect, test } from 'vitest'
import { planKind } from './plan-kind.ts'

const shell = (by: 'hand' | 'ssh'): PlannedAction => ({ kind: 'shell', node: 'alder', command: 'true', by })
const call: PlannedAction = {
  kind: 'pve',
  method: 'POST',
  path: [],
  parameters: {},
  shell: null,
  asRoot: false,
  at: null,
}
const kindOf = (...acts: PlannedAction[]) => planKind(acts.map((act) => ({ act })))

test('the heading of a plan says where commands are to be run by hand', () => {
  expect(kindOf(call, { kind: 'look' })).toBe(null)
  expect(kindOf(shell('hand'), { kind: 'look' })).toBe('run:planHand')
  expect(kindOf(shell('hand'), call)).toBe('run:planBoth')
  expect(kindOf(shell('ssh'), call)).toBe('run:planMixed')
  expect(kindOf(shell('ssh'))).toBe('run:planSsh')
})
