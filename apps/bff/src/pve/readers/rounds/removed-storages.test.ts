import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { clusterWideKey } from '../reading-store.ts'
import { readRemovedStorages } from './removed-storages.ts'

/** A guest has its disk on `nas`, which PVE does not list and refuses with these words. */
function contextWith(reason: string): Parameters<typeof readRemovedStorages>[1] {
  const readOf = (key: string, value: unknown) => ({ read: new Map([[key, { value }]]) })
  const config = { values: { scsi0: 'nas:100/vm-100-disk-0.raw' }, pending: [] }
  return Object({
    api: { call: () => Promise.reject(new PveError({ kind: 'failed', reason, call: 'storageContent', path: '/' })) },
    clusterState: { nodes: new Map(), storages: new Map() },
    gathered: { inputs: { storageConfig: readOf(clusterWideKey, []), guestConfigs: readOf('100', config) } },
  })
}

test.each([
  ["storage 'nas' does not exist", ['nas']],
  ["unable to activate storage 'nas' - directory '/mnt/nas' does not exist or is unreachable", []],
  ['words of a later release', []],
])('%s: the removed storages are %j', async (reason, removed) => {
  expect(await readRemovedStorages(clusterWideKey, contextWith(reason))).toEqual(removed)
})
