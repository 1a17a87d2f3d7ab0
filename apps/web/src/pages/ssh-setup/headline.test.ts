import type { SshSetupPlan, SshSetupResult } from '@steward/contracts'
import { expect, test } from 'vitest'
import { headlineOf } from './headline.ts'

type Node = SshSetupPlan['nodes'][number]
const ready: Node = {
  node: 'a',
  host: '',
  state: 'proven',
  isOffline: false,
  isNeeded: false,
  isTarget: false,
  containerAccess: [],
}
const needed = { isNeeded: true, isTarget: true }

test.each<[Partial<Node>, SshSetupResult['nodes'][number]['outcome'] | null, string]>([
  [{ ...needed, state: 'off' }, null, 'install b'],
  [{ ...needed, state: 'outdated' }, null, 'update b'],
  [{ isTarget: true }, null, 'change b'],
  [{}, null, 'works a,b'],
  [{ containerAccess: null }, null, 'partly a'],
  [{ isTarget: true }, 'done', 'works a,b'],
  [{ isTarget: true }, 'script-failed', 'failed b'],
])('with %j and the outcome %s, the headline is "%s"', (second, outcome, expected) => {
  const terminal = second.isTarget ? { node: 'b', command: '', downloadCommand: null } : null
  const plan = { action: 'install' as const, adds: [], terminal, nodes: [ready, { ...ready, node: 'b', ...second }] }
  const { kind, nodes } = headlineOf(plan, outcome ? [{ node: 'b', outcome, message: '' }] : [])
  expect(`${kind} ${nodes.join()}`).toBe(expected)
})
