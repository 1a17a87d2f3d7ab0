import type { GuestBackup } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { emptyRoundResults } from '../../../../pve/readers/round-results.ts'
import type { ReaderView } from '../reader-context.ts'
import { vmidReads } from './vmids.ts'

type World = {
  range?: { lower: number; upper: number; unique?: number; enforce?: number }
  /** PVE's words, by the VMID that it refuses. */
  refusals?: Record<number, string>
  guests: readonly number[]
  promised?: readonly number[]
  /** VMIDs of guests that were created since the last reading. */
  made?: readonly number[]
  /** The VMID of a guest that was removed since. */
  removed?: number
  /** PVE's lists, by the name of the call. */
  lists?: Record<string, object[]>
  /** VMIDs with backups in the last complete list of the storage. */
  remembered?: readonly number[]
  isAdmin?: boolean
  state?: string
}

/** PVE returns the lowest free VMID of its range. */
function reads({
  range,
  refusals = {},
  guests,
  promised = [],
  made = [],
  removed,
  lists = {},
  remembered,
  isAdmin = true,
  state = 'available',
}: World) {
  const answers: Readonly<Record<string, (params: { vmid?: number }) => unknown>> = {
    clusterOptions: () => (range ? { 'next-id': range } : {}),
    clusterResources: () => [...guests, ...made].map((vmid) => ({ vmid })),
    clusterNextId(params) {
      const reason = refusals[params.vmid ?? 0]
      if (reason) throw new PveError({ kind: 'failed', reason, call: 'clusterNextId', path: '/' })
      if (params.vmid !== removed && [...guests, ...made].includes(params.vmid ?? 0))
        throw new PveError({
          kind: 'failed',
          reason: `VM ${params.vmid} already exists`,
          call: 'clusterNextId',
          path: '/',
        })
      let vmid = range?.lower ?? 100
      while (guests.includes(vmid) || made.includes(vmid)) vmid += 1
      return vmid
    },
  }
  const api = {
    call: async (name: string, params = {}) => ({ data: answers[name]?.(params) ?? lists[name] ?? [] }),
  } as unknown as PveApi
  const gathered = emptyRoundResults()
  if (remembered)
    gathered.backups.setListing(
      'nas',
      remembered.map((vmid) => ({ vmid, volid: `nas:backup/${vmid}`, takenAt: 1 }) as GuestBackup),
    )
  const nas = { id: 'ash/nas', node: 'ash', storage: 'nas', shared: true, state, unknown: null, content: ['backup'] }
  const clusterState = () => ({
    storages: new Map([[nas.id, nas]]),
    guests: new Map(guests.map((vmid) => [String(vmid), { id: String(vmid), name: 'web' }])),
  })
  const view = {
    poller: { clusterState, gathered: () => gathered },
    view: { access: { row: { guests: (row: unknown) => row } } },
  }
  return vmidReads({
    api: () => api,
    may: () => isAdmin,
    clusterView: () => view as unknown as ReaderView,
    promised: async () => new Set(promised.map(String)),
  })
}

test('free VMIDs are consecutive if possible, and always within the datacenter’s range', async () => {
  expect(await reads({ guests: [100, 102] }).freeVmids(2)).toEqual([103, 104])
  expect(await reads({ guests: [100], promised: [101] }).freeVmids(1)).toEqual([102])
  expect(await reads({ guests: [100], made: [600] }).freeVmids(2, 600)).toEqual([601, 602])
  const range = { lower: 500, upper: 504 }
  expect(await reads({ range, guests: [501] }).freeVmids(2)).toEqual([502, 503])
  expect(await reads({ range, guests: [502] }).freeVmids(3)).toEqual([500, 501, 503])
  await expect(reads({ range, guests: [500, 501, 502] }).freeVmids(2)).rejects.toThrow('in range [500, 504]')
  // A given VMID is used unchanged.
  expect(await reads({ range, guests: [] }).freeVmids(2, 600)).toEqual([600, 601])
})

test.each<[string, Partial<World>]>([
  ['a backup', { lists: { storageContent: [{ vmid: 101, volid: 'nas:backup/101', content: 'backup' }] } }],
  ['a disk', { lists: { storageContent: [{ vmid: 101, volid: 'nas:vm-101-disk-0', content: 'images' }] } }],
  ['a backup job', { lists: { clusterBackup: [{ id: 'nightly', vmid: '100,101' }] } }],
  ['an exclusion from a job', { lists: { clusterBackup: [{ id: 'nightly', exclude: '101' }] } }],
  ['a replication job', { lists: { clusterReplication: [{ id: '101-0', guest: 101 }] } }],
  ['a permission', { lists: { acl: [{ path: '/vms/101', ugid: 'tom@pve' }] } }],
  ['a backup that the user may not see', { remembered: [101], isAdmin: false }],
  ['a backup on a storage that is off', { remembered: [101], state: 'unavailable' }],
])('a VMID with %s is not proposed, but can be chosen', async (_, world) => {
  const vmids = reads({ guests: [100], ...world })
  expect(await vmids.freeVmids(1)).toEqual([102])
  expect(await vmids.freeVmids(2, 100, { isChosen: true })).toEqual([102, 103])
  expect(await vmids.freeVmids(2, 101, { isChosen: true })).toEqual([101, 102])
})

test('a VMID is proposed again once its backups are deleted', async () => {
  expect(await reads({ guests: [100], remembered: [101] }).freeVmids(1)).toEqual([101])
})

test('backups that the user may not see are reported without details, or as unknown', async () => {
  const user = { guests: [], isAdmin: false }
  expect(await reads({ ...user, remembered: [101, 102] }).vmidReferences([101])).toEqual({
    found: [{ vmid: 101, kind: 'hidden' }],
    isComplete: true,
  })
  expect(await reads(user).vmidReferences([101])).toEqual({ found: [], isComplete: false })
})

test('the owner of a taken VMID is named', async () => {
  expect(await reads({ guests: [101] }).ownerOf(101)).toEqual({ name: 'web' })
  expect(await reads({ guests: [101] }).ownerOf(102)).toBeNull()
  expect(await reads({ guests: [], made: [102] }).ownerOf(102)).toEqual({ name: '102' })
})

test('the refusals of PVE 9.3 tell a taken VMID from a forbidden one, and other words tell nothing', async () => {
  const refusals = { 101: 'guest ID 101 is already in use', 102: 'guest ID 102 was used before', 103: 'occupied' }
  const vmids = reads({ guests: [], refusals })
  expect([await vmids.ownerOf(101), await vmids.vmidRefusal(101)]).toEqual([{ name: null }, null])
  expect([await vmids.ownerOf(102), await vmids.vmidRefusal(102)]).toEqual([null, refusals[102]])
  await expect(vmids.ownerOf(103)).rejects.toThrow('occupied')
})

test('VMIDs that may not be used again are skipped', async () => {
  const range = { lower: 100, upper: 104, unique: 1, enforce: 1 }
  const vmids = reads({ range, guests: [], refusals: { 101: 'guest ID 101 was used before' } })
  expect(await vmids.freeVmids(3)).toEqual([100, 102, 103])
  await expect(vmids.freeVmids(4)).rejects.toThrow('in range [100, 104]')
})

test('the VMID of a guest that has just been removed is free', async () => {
  expect(await reads({ guests: [100], removed: 100 }).ownerOf(100, { fresh: true })).toBeNull()
})
