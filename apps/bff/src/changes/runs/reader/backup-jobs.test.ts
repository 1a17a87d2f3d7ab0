import { expect, test } from 'vitest'
import { backupReader } from './backup-jobs.ts'

test.each<[string, { own?: object; other?: object; isHidden?: boolean }, number[]]>([
  ['the other is older', {}, [101]],
  ['the other is newer', { other: { takenAt: 3 } }, []],
  ['the newer one is damaged', { other: { takenAt: 3, isGood: false } }, [101]],
  ['it is on another node', { own: { node: 'beech' } }, []],
  ['the guest is hidden', { isHidden: true }, []],
])('whose newest backup is on a local storage if %s', async (_, { own, other, isHidden }, vmids) => {
  const file = { vmid: 101, node: 'alder', isGood: true }
  const files = [
    { ...file, storage: 'nas', volid: 'nas:a', takenAt: 1, ...other },
    { ...file, storage: 'local', volid: 'local:b', takenAt: 2, ...own },
  ]
  const backups = { listings: () => new Map([['all', files]]), decidingArchives: () => files }
  const clusterView = () => ({
    poller: { gathered: () => ({ backups }), clusterState: () => ({ guests: new Map([['101', {}]]) }) },
    view: { access: { row: { guests: () => !isHidden } } },
  })
  expect(await backupReader({ clusterView } as never).newestOn('alder', ['local'])).toEqual(vmids)
})

test.each([
  [[{ storage: 'nas', kind: 'nfs' }], 82],
  [[{ storage: 'nas', kind: 'pbs' }], null],
  [[{ storage: 'nas', kind: 'nfs', isHidden: true }], null],
])('with the storages %j, the last archive has %s bytes', async (storages, bytes) => {
  const files = [{ vmid: 101, storage: 'nas', volid: 'nas:a', takenAt: 1, bytes: 82, isGood: true }]
  const backups = { listings: () => new Map([['nas', files]]), decidingArchives: () => files }
  const clusterView = () => ({
    poller: { gathered: () => ({ backups }), clusterState: () => ({ storages }) },
    view: { access: { row: { storages: (row: object) => !('isHidden' in row) } } },
  })
  expect(await backupReader({ clusterView } as never).lastArchiveBytes(101)).toBe(bytes)
})
