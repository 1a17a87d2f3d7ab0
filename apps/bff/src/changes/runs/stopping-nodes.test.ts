import type { RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { createStoppingNodes } from './stopping-nodes.ts'

function sending(command: string): RunRecord {
  const act = { kind: 'pve', node: 'cedar', path: '/nodes/cedar/status', parameters: { command } }
  const steps = [{ state: 'doing', intent: { act, at: 50 } }]
  return { id: 7, cluster: 'home', user: 'root@pam', actor: { kind: 'user' }, state: 'running', steps } as never
}

test('a shutdown is remembered after its run, until the node is told to reboot', () => {
  let active = [sending('shutdown')]
  const of = createStoppingNodes(() => active)
  of('home')
  active = []
  expect(of('home')).toMatchObject({ value: [], shutdowns: [{ run: 7, node: 'cedar', user: 'root@pam', since: 50 }] })
  active = [sending('reboot')]
  expect(of('home').shutdowns).toEqual([])
})
