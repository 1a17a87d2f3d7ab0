import { expect, test } from 'vitest'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import { findServingNode, judgeCopy } from './copy.ts'
import { unlistedBackups } from './read-settings.ts'

const day = 86_400
const now = 100 * day
const onShare = (...hosts: string[]) => ({ share: { location: 'a share', hosts, at: now - day } })

test.each([
  ['no backup has left the node', {}, {}, 'none'],
  ['Steward runs elsewhere', { hasSteward: false }, {}, 'elsewhere'],
  ['it cannot tell where it runs', { hasSteward: null }, {}, 'unknown'],
  ['a backup was downloaded', {}, { downloadedAt: now - 29 * day }, 'download'],
  ['that was a month ago', {}, { downloadedAt: now - 30 * day }, 'outdated'],
  ['that was before the node was installed', { since: now - day }, { downloadedAt: now - 2 * day }, 'none'],
  ['backups go to a NAS', {}, onShare('box.lan', '192.0.2.40'), 'share'],
  ['the NAS is a guest of the node, by its address', {}, onShare('box.lan', '192.0.2.101'), 'none'],
  ['or by its name', {}, onShare('truenas.lan'), 'none'],
])('the copy of saved settings if %s', (_, node, copies, state) => {
  const usual = { hasSteward: true, hosts: ['alder', 'truenas', '192.0.2.101'], since: day }
  expect(judgeCopy({ ...usual, ...node }, { share: null, downloadedAt: null, ...copies }, now).state).toBe(state)
})

test('a backup counts by its task only if the storage has not been listed since', () => {
  const tasks = [
    ['nas', 10, true],
    ['usb', 30, true],
    ['usb', 40, false],
  ]
  const records = tasks.map(([storage, startedAt, isOk]) => ({
    node: 'alder',
    storage,
    startedAt,
    results: [{ vmid: 101, isOk }],
  }))
  const read = new Map([
    ['nas', { readAt: 20 }],
    ['alder/usb', { readAt: 20 }],
  ])
  expect(unlistedBackups(Object({ backupRecords: records, inputs: { newestBackups: { read } } }), 101)).toEqual([
    { volid: 'usb:', takenAt: 30 },
  ])
})

test.each([
  ['10.0.0.1', 'alder'],
  ['truenas.lan', 'beech'],
  ['192.0.2.40', null],
])('a shared storage at %s fails with the node %s', (server, node) => {
  const nodeNetwork = { read: new Map([['alder', { value: { interfaces: [{ cidr: '10.0.0.1/24' }] } }]]) }
  const poller = {
    clusterState: () => ({
      nodes: new Map([
        ['alder', {}],
        ['beech', {}],
      ]),
      guests: [{ node: 'beech', name: 'truenas', addresses: [] }],
    }),
    gathered: () => ({
      inputs: {
        nodeNetwork,
        storageConfig: { read: new Map([[clusterWideKey, { value: [{ storage: 'nas', server }] }]]) },
      },
    }),
  }
  expect(findServingNode(Object(poller), ['nas'])).toBe(node)
})
