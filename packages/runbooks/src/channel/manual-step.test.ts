import { expect, test } from 'vitest'
import { say } from '../say.ts'
import { touched } from '../touched.ts'
import { describeManualAct, onAnyNode, onNodes } from './manual-step.ts'

test('each node gets one line, and commands for a guest go to no node', () => {
  const inGuest = { on: 'Debian', lines: ['rm /etc/machine-id'] }
  const commands = [onNodes(['alder', 'birch'], ['cp a b', 'mv b c']), onAnyNode(['ls']), inGuest]
  expect(
    describeManualAct({
      kind: 'person',
      touches: [touched.cluster],
      effects: [],
      says: say('corosync.by-hand'),
      commands,
    }).commands,
  ).toEqual([
    { kind: 'node', node: 'alder', line: 'cp a b && mv b c' },
    { kind: 'node', node: 'birch', line: 'cp a b && mv b c' },
    { kind: 'node', node: null, line: 'ls' },
    { kind: 'other', ...inGuest },
  ])
})
