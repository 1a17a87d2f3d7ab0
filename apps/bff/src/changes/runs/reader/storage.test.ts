import { expect, test } from 'vitest'
import { storageReader } from './storage.ts'

test('plans learn which backups are protected or damaged, and which storages are shared', async () => {
  const data = [{}, { protected: 1 }, { verification: { state: 'failed' } }]
  const storages = new Map([true, false].map((shared) => [String(shared), { node: 'ash', shared }]))
  const poller = { gathered: () => ({ backups: { marksOf: () => ({}) } }), clusterState: () => ({ storages }) }
  const context = {
    api: () => ({ call: async () => ({ data }) }),
    fetchData: async () => data,
    clusterView: () => ({ poller, view: { access: { row: { storages: (row: object) => row } } } }),
  }
  const reader = storageReader(context as never, { backups: {}, starts: {} } as never)
  const files = await reader.files({ node: 'ash', storage: 'pbs', content: 'backup' })
  expect(files.map((file) => file.protected)).toEqual([false, true, false])
  expect(files.map((file) => file.fault)).toEqual([undefined, undefined, 'damaged'])
  expect(await reader.on('ash')).toMatchObject([{ shared: true }, { shared: false }])
})
