import { applyPatch, type FindingRow, type CollectionReply, type GuestRow, type Patch } from '@steward/contracts'
import type { PveResource } from '@steward/pve-format'
import { buildClusterState, emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { noReadings } from '../../testing/no-readings.ts'
import { accessFilterOf, fullAccess } from '../../pve/permissions/visibility.ts'
import { createFilteredCollections } from './views.ts'

const guest = (vmid: number, cpu: number): PveResource => ({
  id: `qemu/${vmid}`,
  type: 'qemu',
  vmid,
  node: 'a',
  name: `g${vmid}`,
  status: 'running',
  uptime: 100,
  cpu,
  maxcpu: 2,
  mem: 1,
  maxmem: 2,
})
const node: PveResource = { id: 'node/a', type: 'node', node: 'a', status: 'online', uptime: 500, cpu: 0.1 }
const clusterState = (now: number, guests: PveResource[], before = emptyClusterState) =>
  buildClusterState({ ...noReadings, now, resources: [node, ...guests] }, before)

const shown = (clusterState: ClusterState) => ({ ...clusterState, findings: new Map<string, FindingRow>() })

const listOf = (bytes: Buffer): CollectionReply<GuestRow> => JSON.parse(bytes.toString())

test('patches turn the last sent list into the next one', () => {
  const first = clusterState(1000, [guest(100, 0.1), guest(101, 0.2)])
  const view = createFilteredCollections(fullAccess, shown(first), 1000, 1)
  const held = listOf(view.bytes('guests'))
  const second = clusterState(1010, [guest(101, 0.9), guest(102, 0.3)], first)
  const patch = view.update(shown(second), 1010).find((item) => item.collection === 'guests')?.patch as Patch<GuestRow>
  expect(patch.removed).toEqual(['100'])
  expect(patch.changed).toEqual([{ id: '101', cpu: 0.9 }])
  const rows = applyPatch<GuestRow>(held, patch)
  const sent = listOf(view.bytes('guests'))
  expect(sent.version).toBe(patch.version)
  expect(rows?.toSorted((a, b) => a.vmid - b.vmid)).toEqual(sent.rows.toSorted((a, b) => a.vmid - b.vmid))
})

test('a list is serialised once, and users who see less get their own patches', () => {
  const first = clusterState(1000, [guest(100, 0.1), guest(101, 0.2)])
  const mia = createFilteredCollections(
    accessFilterOf('mia@pve', { '/vms/101': { 'VM.Audit': 1 } }, new Set()),
    shown(first),
    1000,
    1,
  )
  expect(mia.bytes('guests')).toBe(mia.bytes('guests'))
  expect(listOf(mia.bytes('guests')).rows.map((row) => row.id)).toEqual(['101'])
  const second = clusterState(1010, [guest(100, 0.8), guest(101, 0.2)], first)
  expect(mia.update(shown(second), 1010).filter((item) => item.collection === 'guests')).toEqual([])
  expect(
    JSON.stringify(
      mia.update(shown(clusterState(1020, [guest(100, 0.1), guest(101, 0.7), guest(103, 0.1)], second)), 1020),
    ),
  ).not.toMatch(/"(100|103)"/)
})

test('an auditor of the whole cluster gets no addresses from the agent without its permission', () => {
  const state = clusterState(1000, [guest(100, 0.1)])
  const row = { ...state.guests.get('100')!, addresses: [{ text: '192.0.2.7', toldAt: 5 }] }
  const access = accessFilterOf('a@pve', { '/': { 'VM.Audit': 1, 'Sys.Audit': 1, 'Datastore.Audit': 1 } }, new Set())
  const view = createFilteredCollections(access, { ...shown(state), guests: new Map([['100', row]]) }, 1000, 1)
  expect(listOf(view.bytes('guests')).rows).toMatchObject([{ id: '100', addresses: [] }])
})

test('without changes no patch is sent, only the time of the newest reading', () => {
  const first = clusterState(1000, [guest(100, 0.1)])
  const view = createFilteredCollections(fullAccess, shown(first), 1000, 1)
  const before = listOf(view.bytes('guests'))
  for (const now of [1005, 1010]) {
    expect(view.update(shown(clusterState(now, [guest(100, 0.1)], first)), now)).toEqual([])
    expect(listOf(view.bytes('guests'))).toEqual({ ...before, readAt: now })
  }
})
