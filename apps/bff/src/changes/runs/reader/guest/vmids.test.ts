import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import type { ReaderView } from '../reader-context.ts'
import { vmidReads } from './vmids.ts'

type World = {
  range?: { lower: number; upper: number }
  guests: readonly number[]
  promised?: readonly number[]
  /** VMIDs of guests that were created since the last reading. */
  made?: readonly number[]
}

/** PVE returns the lowest free VMID of its range. */
function reads({ range, guests, promised = [], made = [] }: World) {
  const answers: Readonly<Record<string, () => unknown>> = {
    clusterOptions: () => (range ? { 'next-id': range } : {}),
    clusterResources: () => [...guests, ...made].map((vmid) => ({ vmid })),
    clusterNextId() {
      let vmid = range?.lower ?? 100
      while (guests.includes(vmid) || made.includes(vmid)) vmid += 1
      return vmid
    },
  }
  const api = { call: async (name: string) => ({ data: answers[name]?.() }) } as unknown as PveApi
  const clusterState = () => ({
    guests: new Map(guests.map((vmid) => [String(vmid), { id: String(vmid), name: 'web' }])),
  })
  const view = { poller: { clusterState: clusterState }, view: { access: { row: { guests: (row: unknown) => row } } } }
  return vmidReads({
    api: () => api,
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

test('the owner of a taken VMID is named', async () => {
  expect(await reads({ guests: [101] }).ownerOf(101)).toEqual({ name: 'web' })
  expect(await reads({ guests: [101] }).ownerOf(102)).toBeNull()
})
