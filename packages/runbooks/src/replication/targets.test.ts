import { expect, test } from 'vitest'
import { replicationTargets } from './create.ts'

test.each([
  ['the same ZFS storage', {}, 102, ['birch']],
  ['a replica of the guest', {}, 101, []],
  ['another ZFS storage', { storage: 'other' }, 102, []],
  ['no ZFS', { kind: 'lvmthin' }, 102, []],
])('the targets if the other node has %s', (_, change, guest, expected) => {
  const tank = { node: 'alder', storage: 'tank', kind: 'zfspool' }
  const storages = [tank, { ...tank, node: 'birch', ...change }]
  const nodes = [{ name: 'alder' }, { name: 'birch' }]
  expect(
    replicationTargets(
      { vmid: 101, node: 'alder' } as never,
      { nodes, storages, replicas: [{ guest, target: 'birch' }] } as never,
    ),
  ).toEqual(expected)
})
