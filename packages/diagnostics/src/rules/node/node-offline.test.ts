import { expect, test } from 'vitest'
import {
  keyedTestReadings,
  config,
  findingsOf,
  guest,
  node,
  now,
  quorum,
  testReading,
  storage,
  subjectsOf,
  task,
} from '../../testing/inputs.ts'
import { nodeOffline } from './node-offline.ts'

const facts = (state: 'online' | 'offline' | 'unknown', guests = [guest(100)], more = {}) => ({
  nodes: testReading([node('alder', { state, ...more }), node('birch')]),
  guests: testReading(guests),
  storages: testReading([storage('alder', 'local'), storage('birch', 'local')]),
  tasks: testReading([task({ id: 'UPID:1', unconfirmed: true }), task({ id: 'UPID:2' })]),
})

test('ignores online and unknown nodes', () => {
  expect(subjectsOf(nodeOffline, facts('online'))).toEqual([])
  expect(subjectsOf(nodeOffline, facts('unknown'))).toEqual([])
})

test('is critical for a node whose guests should run, and explains the problems that depend on it', () => {
  const [finding] = findingsOf(nodeOffline, facts('offline', [guest(100), guest(200, { node: 'birch' })]))
  expect(finding).toMatchObject({ severity: 'critical', params: { node: 'alder', wanted: 1, guests: 1 } })
  expect(finding?.explains).toContainEqual({ kind: 'guest', id: '100' })
  expect(finding?.explains).not.toContainEqual({ kind: 'guest', id: '200' })
  expect(finding?.explains).toContainEqual({ kind: 'storage', id: 'alder/local' })
  expect(finding?.explains).toContainEqual({ kind: 'task', id: 'UPID:1' })
  expect(finding?.explains).not.toContainEqual({ kind: 'task', id: 'UPID:2' })
})

test('has no higher severity because of templates and guests that are off on purpose', () => {
  const off = [
    guest(100, { template: true, state: 'unknown' }),
    guest(101, { state: 'unknown', offOnPurpose: 'not-started-at-boot' }),
    guest(102, { state: 'stopped' }),
  ]
  expect(findingsOf(nodeOffline, facts('offline', off))[0]).toMatchObject({ severity: 'warning' })
  expect(findingsOf(nodeOffline, facts('offline', []))[0]).toMatchObject({ severity: 'warning' })
})

test('counts guests whose state is outdated as meant to run', () => {
  const unknown = [guest(100, { state: 'unknown', name: null, memoryMax: null })]
  expect(findingsOf(nodeOffline, facts('offline', unknown))[0]).toMatchObject({ severity: 'critical' })
})

test('names the guests whose disks are on shared storage', () => {
  const disk = (name: string) => config({ scsi0: `${name}:vm-100-disk-0,size=8G` })
  const of = (name: string) => ({
    ...facts('offline'),
    storages: testReading([storage('alder', 'local'), storage('alder', 'nas', { shared: true })]),
    guestConfigs: keyedTestReadings({ 100: disk(name) }),
  })
  expect(findingsOf(nodeOffline, of('nas'))[0]?.params).toMatchObject({ movable: 'guest-100' })
  expect(findingsOf(nodeOffline, of('local'))[0]?.params).toMatchObject({ context: 'none' })
  expect(findingsOf(nodeOffline, facts('offline'))[0]?.params).toMatchObject({ context: 'unread' })
})

test('leaves out templates, and includes guests without disks', () => {
  const guests = [guest(100), guest(900, { template: true })]
  const of = (disk: Record<string, string>) => {
    const guestConfigs = keyedTestReadings({ 100: config(disk), 900: config({ scsi0: 'nas:base-900-disk-0,size=8G' }) })
    const storages = testReading([storage('alder', 'local'), storage('alder', 'nas', { shared: true })])
    return findingsOf(nodeOffline, { ...facts('offline', guests), storages, guestConfigs })[0]?.params
  }
  expect(of({ scsi0: 'local:vm-100-disk-0,size=8G' })).toMatchObject({ guests: 1, context: 'none' })
  expect(of({})).toMatchObject({ guests: 1, movable: 'guest-100' })
})

test('ignores nodes that answer Steward, or that it has not tried yet', () => {
  const view = (more: object) => ({ node: 'alder', quorate: null, online: null, readAt: null, notAsked: null, ...more })
  const seen = (more: object, state: 'quorate' | 'split' = 'quorate') => ({
    ...facts('offline'),
    quorum: testReading(quorum({ state, views: [view(more)] })),
  })
  expect(findingsOf(nodeOffline, seen({ notAsked: 'offline' }))[0]?.unsure).toBeUndefined()
  expect(findingsOf(nodeOffline, seen({ notAsked: 'not-yet' }))[0]?.unsure).toBe(true)
  expect(findingsOf(nodeOffline, seen({ online: ['alder'], quorate: false }))[0]?.unsure).toBe(true)
  expect(findingsOf(nodeOffline, seen({ online: ['alder'], quorate: false }, 'split'))).toEqual([])
  expect(findingsOf(nodeOffline, seen({ notAsked: 'no-file-system' }))).toEqual([])
})

test('ignores removed nodes', () => {
  expect(subjectsOf(nodeOffline, facts('offline', [guest(100)], { ghost: true }))).toEqual([])
})

test('lasts while the node is back and its guests wait for their start', () => {
  const found = (onboot: string, uptime: number) =>
    findingsOf(nodeOffline, {
      ...facts('online', [guest(100, { state: 'stopped', lostWithNode: true })], { startedAt: now - uptime }),
      guestConfigs: keyedTestReadings({ 100: config({ onboot }) }),
    })
  expect(found('1', 30)).toMatchObject([
    { severity: 'warning', impact: 'outage', params: { context: 'back', names: 'guest-100' } },
  ])
  expect([...found('0', 30), ...found('1', 600)]).toEqual([])
})

test.each([
  ['nas', { movable: 'guest-100' }],
  ['local', { context: 'none' }],
])('uses a stored disk on %s if the configuration cannot be read', (name, params) => {
  const storages = testReading([storage('alder', 'local'), storage('alder', 'nas', { shared: true })])
  const storedDisks = testReading(new Map([['100', { scsi0: `${name}:vm-100-disk-0,size=8G` }]]))
  expect(findingsOf(nodeOffline, { ...facts('offline'), storages, storedDisks })).toMatchObject([{ params }])
})

test.each([
  ['alder', 10, 14],
  ['alder', 600, undefined],
  ['alder', -10, undefined],
  ['birch', 10, undefined],
])('after a network change on %s, %i s before the outage, names the run %s', (changed, beforeSec, run) => {
  const networkChange = testReading({ run: 14, node: changed, at: now - 20 - beforeSec })
  const [finding] = findingsOf(nodeOffline, { ...facts('offline', undefined, { downSince: now - 20 }), networkChange })
  expect(finding?.params['run']).toBe(run)
  expect(finding?.params['context'] === 'changed').toBe(run !== undefined)
})

test('does not blame a node that booted lately for a guest that HA has brought from another', () => {
  const moved = guest(100, { state: 'stopped', lostWithNode: true, ha: 'started', downSince: now - 120 })
  expect(subjectsOf(nodeOffline, facts('online', [moved], { startedAt: now - 400 }))).toEqual([])
  expect(subjectsOf(nodeOffline, facts('online', [moved], { startedAt: now - 30 }))).toHaveLength(1)
})

test('does not blame it for a guest that a user has brought from another either', () => {
  const moved = guest(100, { state: 'unknown', unknown: 'not-read-yet', lostWithNode: true, downSince: now - 60 })
  expect(subjectsOf(nodeOffline, facts('online', [moved], { startedAt: now - 500 }))).toEqual([])
  expect(subjectsOf(nodeOffline, facts('online', [moved], { startedAt: now - 100 }))).toHaveLength(1)
})
