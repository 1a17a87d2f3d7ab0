import { expect, test } from 'vitest'
import { replicationTargets } from './targets.ts'

test.each([
  ['the same ZFS storage', {}, 102, ['birch']],
  ['a replica of the guest', {}, 101, []],
  ['another ZFS storage', { storage: 'other' }, 102, []],
  ['no ZFS', { kind: 'lvmthin' }, 102, []],
])('the targets if the other node has %s', (_, change, guest, expected) => {
  const tank = { node: 'alder', storage: 'tank', kind: 'zfspool' }
  const storages = [tank, { ...tank, node: 'birch', ...change }] as never
  expect(
    replicationTargets({ vmid: 101, node: 'alder' }, { storages, replicas: [{ guest, target: 'birch' }] }),
  ).toEqual(expected)
})
