import { newStepRecord, type Act, type PveAct } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { readingsOutdatedBy, readingsRepairedBy } from './outdated-readings.ts'

const call = (path: string, method: PveAct['method'] = 'PUT', parameters: PveAct['parameters'] = {}): Act => ({
  kind: 'pve',
  method,
  path,
  parameters,
  node: 'ash',
  shell: null,
  asRoot: false,
  task: null,
})
const after = (act: Act, untouched = false) =>
  readingsOutdatedBy([
    { steps: [{ ...newStepRecord('one'), tries: 1, untouched, intent: { act, at: 0, user: 'root@pam' } }] },
  ]).map(({ round, target }) => `${round} ${target}`)

test('a change outdates the readings of its own node or guest', () => {
  expect(after(call('/nodes/ash/network'))).toEqual(['nodeNetwork ash'])
  expect(after(call('/nodes/ash/lxc/102/snapshot', 'POST'))).toEqual(['snapshots 102'])
  expect(after({ kind: 'shell', node: 'ash', command: { name: 'packages-upgrade', digest: 'c' } })).toContain(
    'nodePackages ash',
  )
})

test('a refused call outdates nothing', () => {
  expect(after(call('/nodes/ash/network'), true)).toEqual([])
})

test('deleting or moving volumes outdates the pools of the node', () => {
  for (const act of [
    call('/nodes/ash/qemu/101/snapshot/before', 'DELETE'),
    call('/nodes/ash/lxc/102', 'DELETE'),
    call('/nodes/ash/storage/thin/content/thin%3Avm-101-disk-1', 'DELETE'),
    call('/nodes/ash/qemu/101/config', 'POST', { delete: 'tags,unused0' }),
    call('/nodes/ash/qemu/101/move_disk', 'POST'),
    call('/nodes/ash/lxc/102/move_volume', 'POST'),
  ])
    expect(after(act)).toEqual(expect.arrayContaining(['nodeThinPools ash', 'nodeZfs ash']))
  expect(after(call('/nodes/ash/qemu/101/config', 'POST', { delete: 'tags' }))).not.toContain('nodeZfs ash')
  expect(after(call('/nodes/ash/tasks/UPID', 'DELETE'))).toEqual([])
})

test('a restore over a guest outdates its snapshots and configuration', () => {
  expect(after(call('/nodes/ash/qemu', 'POST', { vmid: 101, archive: 'nas:backup/a', force: true }))).toEqual(
    expect.arrayContaining(['snapshots 101', 'guestConfigs 101', 'nodeThinPools ash']),
  )
})

test('a migration outdates the replication of both nodes', () => {
  expect(after(call('/nodes/ash/qemu/101/migrate', 'POST', { target: 'birch' }))).toEqual(
    expect.arrayContaining(['nodeReplication ash', 'nodeReplication birch']),
  )
})

test('replacing APT sources outdates the repositories', () => {
  const command = { name: 'apt-sources-replace', file: '/etc/apt/sources.list', digest: 'none', content: '' } as const
  expect(after({ kind: 'shell', node: 'ash', command })).toContain('nodeRepositories ash')
})

test('a guest agent is pinged again after it was set up', () => {
  expect(readingsRepairedBy({ runbook: 'guest-agent', input: { vmid: 105 } })).toEqual([
    { round: 'agents', target: '105', withinMs: 0 },
  ])
})
