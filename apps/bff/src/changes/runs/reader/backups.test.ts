import { expect, test } from 'vitest'
import { backupReads } from './backups.ts'

test.each([
  ['intact', {}, 'new'],
  ['damaged', { verification: { state: 'failed' } }, 'old'],
  ['unfinished', { marks: { isUnfinished: true } }, 'old'],
  ['encrypted with another key', { marks: { missingKey: 'aa:bb' } }, 'old'],
  ['from a former guest', { marks: { isOfFormerGuest: true } }, 'old'],
])('plans rely on the newest usable backup when the last one is %s', async (_, fields, expected) => {
  const data = [
    { volid: 'old', vmid: 101, ctime: 1 },
    { volid: 'new', vmid: 101, ctime: 2, ...fields },
  ]
  const poller = {
    clusterState: () => ({
      guests: new Map([['101', { node: 'pve1', kind: 'qemu' }]]),
      storages: new Map([['pbs', { storage: 'pbs', node: 'pve1', content: ['backup'], state: 'available' }]]),
    }),
    gathered: () => ({
      backups: { marksOf: ({ marks = {} }) => marks },
      inputs: { guestConfigs: { read: new Map() } },
    }),
  }
  const reads = backupReads({ api: () => ({ call: async () => ({ data }) }), clusterView: () => ({ poller }) } as never)
  expect((await reads.newestOf(101))?.volid).toBe(expected)
})
