import { readInterface } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { ReadRefused } from '../engine/ports.ts'
import type { StorageNow } from '../pve-reader.ts'
import { readerWith } from '../reader/testing.ts'
import { guest } from '../guest/testing.ts'
import { descriptionOf, momentIn, nameAt, savePointOf } from './mark.ts'
import { changedNetworks, markNetworks } from './networks.ts'
import { savePointRemove } from './remove.ts'
import { addUp, claimChecks, createRoomChecks } from './room.ts'

const at = Date.UTC(2026, 11, 24, 18, 45, 12) / 1000

test('the name contains the moment, and a snapshot belongs to a save point only if its description says so', () => {
  const name = nameAt(at)
  expect(name).toBe('steward-20261224-184512')
  expect(name.length).toBeLessThanOrEqual(40)
  expect(momentIn(name)).toBe(at)
  for (const other of ['steward-20261324-184512', 'steward-2026', 's20261224_1845', 'before'])
    expect(momentIn(other), other).toBeNull()
  const until = at + 3 * 86_400
  // PVE returns the description with a line break at its end.
  const description = `${descriptionOf({ label: '换路由器之前 (2)', until })}\n`
  expect(savePointOf({ name, description })).toEqual({ name, label: '换路由器之前 (2)', at, until })
  expect(savePointOf({ name: 'before', description })).toBeNull()
  expect(savePointOf({ name, description: 'mine' })).toBeNull()
  expect(savePointOf({ name })).toBeNull()
})

const storage = (kind: string, filled: number | null): StorageNow => ({
  storage: 'store',
  node: guest.node,
  content: ['images'],
  shared: false,
  free: 1,
  filled,
  active: true,
  kind,
})

async function roomOn(kind: string, filled: number | null, metadata: Record<string, number> = { store: 0.2 }) {
  const checks = createRoomChecks(
    readerWith({
      guest: { config: async () => ({ values: { scsi0: 'store:vm-101-disk-0,size=8G' }, pending: {}, digest: '' }) },
      storage: { on: async () => [storage(kind, filled)], thinMetadata: async () => metadata },
    }),
  )
  return (await checks(guest)).checks.map(({ level, says }) => [level, says.key, says.params?.['free']])
}

test('a storage with little free space refuses a snapshot, and says how little', async () => {
  expect(await roomOn('lvmthin', 0.5)).toEqual([])
  expect(await roomOn('lvmthin', 0.88)).toEqual([['block', 'savepoint.full', 12]])
  expect(await roomOn('nfs', 0.97)).toEqual([['block', 'savepoint.full', 3]])
  expect(await roomOn('zfspool', 0.9)).toEqual([['block', 'savepoint.full', 10]])
  expect(await roomOn('dir', 0.85)).toEqual([])
  expect(await roomOn('lvmthin', 0.5, { store: 0.91 })).toEqual([['block', 'savepoint.metadata-full', 9]])
})

test('what could not be read is a warning, never a pass', async () => {
  expect(await roomOn('lvmthin', 0.5, {})).toEqual([['warning', 'savepoint.metadata-unknown', undefined]])
  expect(await roomOn('nfs', null)).toEqual([['warning', 'savepoint.room-unknown', undefined]])
})

test('the disks of all guests on a storage are counted against its free space, on each node by itself', () => {
  const gib = 1024 ** 3
  const claim = (name: string, place: string | null) => ({ storage: name, place, bytes: 32 * gib, free: 50 * gib })
  const claims = addUp([claim('nas', null), claim('local', 'ash'), claim('nas', null), claim('local', 'elm')])
  expect(claimChecks(claims).map(({ level, says }) => [level, says.params])).toEqual([
    ['warning', { storage: 'nas', most: '64 GiB', free: '50 GiB' }],
    ['ok', { storage: 'local (ash)', most: '32 GiB', free: '50 GiB' }],
    ['ok', { storage: 'local (elm)', most: '32 GiB', free: '50 GiB' }],
  ])
})

test('the network is not marked for a person from whom PVE hides bridges', async () => {
  const pve = readerWith({ may: (_, privilege) => privilege === 'Sys.Modify' })
  expect(await markNetworks(['alder'], pve)).toEqual({})
})

test('the removal is not dropped while a guest cannot be read', async () => {
  const input = { name: nameAt(at), vmids: [101] }
  const pve = readerWith({ guest: { find: () => Promise.reject(new ReadRefused('Permission check failed')) } })
  expect(savePointRemove.isNeedless?.(input, await savePointRemove.read(input, pve))).toBe(false)
})

test('an interface with DHCP has not changed since a save point of the release before', async () => {
  const withMethod = (method: string) =>
    readerWith({
      may: () => true,
      cluster: {
        nodes: async () => [{ name: 'alder', online: true, memoryFree: 0, cpus: 4, version: null, maintenance: false }],
      },
      node: {
        network: async () => ({
          interfaces: [readInterface({ iface: 'vmbr0', type: 'bridge', method })],
          changes: null,
          address: null,
          guests: {},
        }),
      },
    })
  expect(await changedNetworks({ alder: { 'vmbr0.type': 'bridge' } }, withMethod('dhcp'))).toEqual([])
  const marked = await markNetworks(['alder'], withMethod('dhcp'))
  expect(await changedNetworks(marked, withMethod('dhcp'))).toEqual([])
  expect(await changedNetworks(marked, withMethod('manual'))).toMatchObject([{ lines: { 'vmbr0.method': 'dhcp' } }])
})
