import { guestRow, nodeRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { createNodeSnapshots } from './node-snapshots.ts'

/** The VMID of the one guest that runs tells the readings apart. */
const reading = (vmid: number, node: Parameters<typeof nodeRow>[1]) => ({
  nodes: new Map([['ash', nodeRow('ash', node)]]),
  guests: new Map([
    [String(vmid), guestRow(vmid, { node: 'ash', state: 'running' })],
    ['200', guestRow(200, { node: 'ash', state: 'stopped' })],
    ['201', guestRow(201, { node: 'beech', state: 'running' })],
  ]),
})

test('what ran on a node is remembered while it is offline, and after its next boot', () => {
  const snapshots = createNodeSnapshots()
  snapshots.observe(reading(101, { startedAt: 1000 }), 2000)
  snapshots.observe(reading(102, { state: 'offline', unknown: 'node-offline' }), 2100)
  expect(snapshots.snapshotOf('ash')).toMatchObject({ at: 2000, guests: [{ vmid: 101 }] })
  snapshots.observe(reading(103, { startedAt: 2200 }), 2300)
  expect(snapshots.snapshotOf('ash')).toMatchObject({ at: 2300, guests: [{ vmid: 103 }] })
  expect(snapshots.snapshotOf('ash', 2200)).toMatchObject({ at: 2000, guests: [{ vmid: 101 }] })
  expect(snapshots.snapshotOf('ash', 1000)).toBeUndefined()
})
