import { buildClusterState, emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { noReadings } from '../../testing/no-readings.ts'
import type { ReadingName } from '../../pve/readers/reading-definitions.ts'
import { emptyRoundResults, type RoundResults } from '../../pve/readers/round-results.ts'
import { emptyObservations } from './observations.ts'
import { newInputCache, ruleInputsOf } from './rule-inputs.ts'
import { isNothingToRead, findUnreadTargets } from './unread-targets.ts'

const guest = (vmid: number, node: string, more = {}) => ({
  id: `qemu/${vmid}`,
  type: 'qemu',
  vmid,
  node,
  status: 'running',
  uptime: 900,
  ...more,
})
const node = (name: string, status = 'online') => ({
  id: `node/${name}`,
  type: 'node',
  node: name,
  status,
  uptime: 900,
})

const clusterStateOf = (...resources: Parameters<typeof buildClusterState>[0]['resources'] & object[]): ClusterState =>
  buildClusterState({ ...noReadings, now: 1000, resources }, emptyClusterState)
const lab = clusterStateOf(
  node('alder'),
  node('birch', 'offline'),
  guest(100, 'alder'),
  guest(101, 'alder'),
  guest(102, 'birch'),
  guest(900, 'alder', { template: 1 }),
)
const config = (values: Record<string, string> = {}) => ({
  value: { values: { name: 'guest', ...values }, pending: [] },
  readAt: 900,
  call: 'GET /nodes/alder/qemu/100/pending',
})

function gatheredWith(configs: Record<string, ReturnType<typeof config>>): RoundResults {
  const gathered = emptyRoundResults()
  const store = gathered.inputs.guestConfigs
  for (const [id, read] of Object.entries(configs)) store.read.set(id, read)
  return gathered
}
const inputOf = (name: ReadingName, gathered: RoundResults, clusterState = lab) =>
  ruleInputsOf(
    {
      clusterState: () => clusterState,
      readings: () => readings,
      readAt: () => 1000,
      gathered: () => gathered,
      status: () => ({ parts: [] }),
    },
    emptyObservations,
    newInputCache(),
  )[name]
const readings = noReadings

test('guests whose configuration was not read are named with the reason, templates too', () => {
  const unread = findUnreadTargets('guestConfigs', gatheredWith({ 100: config() }), lab)
  expect([...unread]).toEqual([
    ['101', { reason: 'not-read-yet', message: 'not read yet' }],
    ['102', { reason: 'read-failed', message: 'birch does not answer' }],
    ['900', { reason: 'not-read-yet', message: 'not read yet' }],
  ])
})

test('a configuration is not judged if it is incomplete or has changed since its reading', () => {
  const read = (gathered: RoundResults, clusterState = lab) => {
    const readingSet = inputOf('guestConfigs', gathered, clusterState)
    return 'read' in readingSet && readingSet.read instanceof Map ? [...readingSet.read.keys()] : readingSet
  }
  const gathered = gatheredWith({ 100: config(), 101: config() })
  for (const id of ['100', '101']) gathered.configReadAs.set(id, '')
  expect(read(gathered)).toEqual(['100', '101'])
  const cloning = clusterStateOf(node('alder'), guest(100, 'alder', { lock: 'clone' }), guest(101, 'alder'))
  expect(read(gathered, cloning)).toEqual(['101'])
  gathered.outdatedAt.set('100', 990)
  expect(read(gathered)).toEqual(['101'])
  gathered.configReadAs.set('100', '990')
  expect(read(gathered)).toEqual(['100', '101'])
})

test('unread nodes are named too, and a refusal by PVE is reported only once', () => {
  const gathered = emptyRoundResults()
  const refusal = { reason: 'no-right', message: 'Permission check failed' } as const
  gathered.inputs.nodeNetwork.missing.set('alder', refusal)
  expect([...findUnreadTargets('nodeNetwork', gathered, lab).keys()]).toEqual(['birch'])
})

test('an input has the values that were read and the names of missing ones', () => {
  const readingSet = inputOf('guestConfigs', gatheredWith({ 100: config() }))
  expect('read' in readingSet && readingSet.read instanceof Map ? [...readingSet.read.keys()] : readingSet).toEqual([
    '100',
  ])
  expect(
    'missing' in readingSet && readingSet.missing instanceof Map ? [...readingSet.missing.keys()] : readingSet,
  ).toEqual(['101', '102', '900'])
})

test('an input without any reading counts as not read yet, unless there is nothing to read', () => {
  expect(inputOf('guestConfigs', emptyRoundResults())).toMatchObject({ reason: 'not-read-yet' })
  const empty = clusterStateOf(node('alder'))
  expect(inputOf('guestConfigs', emptyRoundResults(), empty)).toMatchObject({ read: new Map(), missing: new Map() })
})

test('once all configurations were read, it is known that no guest has an agent or cloud-init', () => {
  const first = clusterStateOf(node('alder'), guest(100, 'alder'))
  expect(isNothingToRead('agents', gatheredWith({}), first)).toBe(false)
  expect(isNothingToRead('agents', gatheredWith({ 100: config() }), first)).toBe(true)
  expect(isNothingToRead('cloudInit', gatheredWith({ 100: config() }), first)).toBe(true)
  const withDrive = gatheredWith({ 100: config({ ide2: 'local-lvm:vm-100-cloudinit,media=cdrom' }) })
  expect(isNothingToRead('cloudInit', withDrive, first)).toBe(false)
  const withAgent = gatheredWith({ 100: config() })
  withAgent.agentEnabled.add('100')
  expect(isNothingToRead('agents', withAgent, first)).toBe(false)
})

test('deleted guests and removed nodes are neither in an input nor missing from one', () => {
  const gathered = gatheredWith({ 100: config(), 999: config() })
  const refusal = { reason: 'read-failed', message: 'no answer' } as const
  gathered.inputs.guestConfigs.missing.set('998', refusal)
  gathered.inputs.nodeServices.read.set('alder', { value: [], readAt: 1, call: '' })
  gathered.inputs.nodeServices.missing.set('cedar', refusal)
  expect(inputOf('guestConfigs', gathered)).toMatchObject({ read: new Map([['100', expect.anything()]]) })
  const services = inputOf('nodeServices', gathered)
  expect('missing' in services && services.missing instanceof Map ? [...services.missing.keys()] : services).toEqual([
    'birch',
  ])
})

test('a backup server is read under its name from any node, and is not checked if no node can use it', () => {
  const on = (node: string, status: string) => ({
    id: `storage/${node}/attic`,
    type: 'storage',
    storage: 'attic',
    plugintype: 'pbs',
    node,
    status,
  })
  const first = clusterStateOf(node('alder'), node('birch'), on('alder', 'unknown'), on('birch', 'available'))
  expect([...findUnreadTargets('brokenBackups', emptyRoundResults(), first)]).toEqual([
    ['attic', { reason: 'not-read-yet', message: 'not read yet' }],
  ])
  const none = clusterStateOf(node('alder'), on('alder', 'unknown'))
  expect(findUnreadTargets('brokenBackups', emptyRoundResults(), none).get('attic')).toMatchObject({
    reason: 'read-failed',
  })
  expect(isNothingToRead('brokenBackups', emptyRoundResults(), lab)).toBe(true)
})
