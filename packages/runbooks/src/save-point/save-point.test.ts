import { parseNodeInterface } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { takesSpace } from '../effect.ts'
import type { StorageWithUsage } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import { readerWith } from '../reader/testing.ts'
import { savePointDescription, timeInSavePointName, savePointNameAt, savePointOf } from '../shared/save-point-name.ts'
import { changedNetworks, recordNetworks } from './networks.ts'
import { savePointRemove } from './remove.ts'
import { spaceClaimsOf, spaceEffectsOf } from './space-claims.ts'
import { savePoint } from './take.ts'

const at = Date.UTC(2026, 11, 24, 18, 45, 12) / 1000

test('the name contains the moment, and a snapshot belongs to a save point only if its description says so', () => {
  const name = savePointNameAt(at)
  expect(name).toBe('steward-20261224-184512')
  expect(name.length).toBeLessThanOrEqual(40)
  expect(timeInSavePointName(name)).toBe(at)
  for (const other of ['steward-20261324-184512', 'steward-2026', 's20261224_1845', 'before'])
    expect(timeInSavePointName(other), other).toBeNull()
  const until = at + 3 * 86_400
  // PVE returns the description with a line break at its end.
  const description = `${savePointDescription({ label: '换路由器之前 (2)', until })}\n`
  expect(savePointOf({ name, description })).toEqual({ name, label: '换路由器之前 (2)', at, until })
  expect(savePointOf({ name: 'before', description })).toBeNull()
  expect(savePointOf({ name, description: 'mine' })).toBeNull()
  expect(savePointOf({ name })).toBeNull()
})

test('the disks of all guests on a storage are added up, on each node by itself unless it is shared', async () => {
  const row = (node: string, storage: string): StorageWithUsage => ({
    storage,
    node,
    content: ['images'],
    shared: storage === 'nas',
    free: 1,
    filled: null,
    active: true,
    kind: 'dir',
  })
  const pve = readerWith({ storage: { on: async (node) => [row(node, 'nas'), row(node, 'local')] } })
  const effects = ['ash', 'elm'].flatMap((node) =>
    ['nas', 'local'].map((storage) => takesSpace({ node, storage }, 'unattended-snapshot', 32)),
  )
  expect(
    spaceEffectsOf(await spaceClaimsOf(effects, pve)).map(({ node, storage, bytes }) => [node, storage, bytes]),
  ).toEqual([
    ['ash', 'nas', 64],
    ['ash', 'local', 32],
    ['elm', 'local', 32],
  ])
})

test('the network is not marked for a user from whom PVE hides bridges', async () => {
  const pve = readerWith({ may: (_, privilege) => privilege === 'Sys.Modify' })
  expect(await recordNetworks(['alder'], pve)).toEqual({})
})

test('the removal is not dropped while a guest cannot be read', async () => {
  const input = { name: savePointNameAt(at), vmids: [101] }
  const pve = readerWith({ guest: { find: () => Promise.reject(new ReadRefused('Permission check failed')) } })
  expect(savePointRemove.isNeedless?.(input, await savePointRemove.read(input, pve))).toBe(false)
})

test('an interface with DHCP has not changed since a save point of the release before', async () => {
  const withMethod = (method: string) =>
    readerWith({
      may: () => true,
      cluster: {
        nodes: async () => [
          {
            name: 'alder',
            isMember: true,
            answers: true,
            hasFigures: true,
            memoryFree: 0,
            cpus: 4,
            version: null,
            maintenance: false,
            hvm: null,
          },
        ],
        membership: async () => null,
      },
      node: {
        network: async () => ({
          interfaces: [parseNodeInterface({ iface: 'vmbr0', type: 'bridge', method })],
          changes: null,
          address: null,
          guests: {},
        }),
      },
    })
  expect(await changedNetworks({ alder: { 'vmbr0.type': 'bridge' } }, withMethod('dhcp'))).toEqual([])
  const marked = await recordNetworks(['alder'], withMethod('dhcp'))
  expect(await changedNetworks(marked, withMethod('dhcp'))).toEqual([])
  expect(await changedNetworks(marked, withMethod('manual'))).toMatchObject([{ lines: { 'vmbr0.method': 'dhcp' } }])
})

test('a save point warns that Steward’s own guest is not brought back', () => {
  const guest = (vmid: number, self: boolean) => ({
    vmid,
    facts: { guest: null, quorate: true, self, stuck: null, snapshots: [] } as never,
    notes: [],
  })
  const readings = { name: savePointNameAt(at), able: [guest(101, false), guest(120, true)], leftOut: [], networks: {} }
  const checks = savePoint.checks({ label: 'before', vmids: [101, 120], keepDays: 3 }, readings)
  expect(checks.filter(({ level }) => level === 'warning')).toMatchObject([
    { id: '120/self', says: { key: 'savepoint.self-skipped' } },
  ])
})
