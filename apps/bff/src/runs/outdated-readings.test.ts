import { newStep, type Act } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { outdatedBy } from './outdated-readings.ts'

const call = (path: string): Act => ({
  kind: 'pve',
  method: 'PUT',
  path,
  parameters: {},
  node: 'ash',
  shell: null,
  asRoot: false,
  task: null,
})
const after = (act: Act, untouched = false) =>
  outdatedBy([{ steps: [{ ...newStep('one'), tries: 1, untouched, intent: { act, at: 0, user: 'root@pam' } }] }]).map(
    ({ round, target }) => `${round} ${target}`,
  )

test('a change outdates the readings of its own node or guest', () => {
  expect(after(call('/nodes/ash/network'))).toEqual(['nodeNetwork ash'])
  expect(after(call('/nodes/ash/lxc/102/snapshot/before'))).toEqual(['snapshots 102'])
  expect(after({ kind: 'shell', node: 'ash', command: { name: 'packages-upgrade', digest: 'c' } })).toContain(
    'nodePackages ash',
  )
})

test('a refused call outdates nothing', () => {
  expect(after(call('/nodes/ash/network'), true)).toEqual([])
})
