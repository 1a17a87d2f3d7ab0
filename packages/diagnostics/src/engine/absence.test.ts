import { expect, test } from 'vitest'
import { rules } from '../rules/index.ts'
import { guest, inputsOf, keyedTestReadings, node, quorum, storage, testReading } from '../testing/inputs.ts'
import { classifyAbsence } from './absence.ts'

const ruleOf = (name: string) => rules.find(({ id }) => id === name) as never
const page = (state: string) => ({ pageCheck: { state, status: null, since: 1 } })

test.each<[string, object, string]>([
  ['container-disk-full', { diskUsed: 1 }, 'gone'],
  ['container-disk-full', { state: 'stopped', diskUsed: null }, 'unchecked'],
  ['guest-filesystem-full', {}, 'unchecked'],
  ['guest-agent-silent', { state: 'stopped' }, 'obsolete'],
  ['guest-io-error', {}, 'gone'],
  ['guest-io-error', { state: 'stopped' }, 'obsolete'],
  ['guest-io-error', { state: 'unknown', unknown: 'node-offline' }, 'unchecked'],
  ['guest-down-unexpectedly', { state: 'stopped', beingChanged: true }, 'unchecked'],
  ['guest-page-down', page('up'), 'gone'],
  ['guest-page-down', page('starting'), 'unchecked'],
  ['guest-page-down', { ...page('down'), beingChanged: true }, 'unchecked'],
  ['guest-page-down', { pageCheck: null }, 'obsolete'],
  ['guest-page-down', { ...page('down'), state: 'stopped', offOnPurpose: 'stopped-by-person' }, 'obsolete'],
  ['shutdown-stuck', { state: 'stopped' }, 'gone'],
])('%s is no longer found for a guest with %j: %s', (rule, values, expected) => {
  const guests = testReading([guest(100, values)])
  const inputs = inputsOf({ guests, guestUsage: guests, agents: keyedTestReadings({}) })
  expect(classifyAbsence(ruleOf(rule), { subject: { kind: 'guest', id: '100/part' } }, inputs)).toBe(expected)
})

test.each([
  ['available', 'gone'],
  ['unknown', 'unchecked'],
] as const)('a storage that is no longer found full and is %s: %s', (state, expected) => {
  const inputs = inputsOf({ storages: testReading([storage('alder', 'data', { state })]) })
  const subject = { kind: 'storage', id: 'alder/data' } as const
  expect(classifyAbsence(ruleOf('storage-filling'), { subject }, inputs)).toBe(expected)
})

test.each([
  ['storage-unavailable', 'nas', 'alder, birch', 'gone'],
  ['storage-unavailable', 'nas', 'birch', 'unchecked'],
  ['storage-unavailable', 'removed', 'alder', 'obsolete'],
  ['storage-full-soon', 'birch/data/growth', '', 'unchecked'],
  ['storage-node-unknown', 'nas', 'birch', 'gone'],
])('%s of %s on "%s" is no longer found while birch sends no metrics: %s', (rule, id, nodes, expected) => {
  const storages = testReading([
    storage('alder', 'nas', { shared: true }),
    storage('birch', 'nas', { shared: true, unknown: 'statistics-stalled' }),
    storage('birch', 'data', { unknown: 'statistics-stalled' }),
  ])
  const problem = { subject: { kind: 'storage', id }, params: { nodes } } as const
  expect(classifyAbsence(ruleOf(rule), problem, inputsOf({ storages }))).toBe(expected)
})

test.each([
  ['a', 'gone'],
  ['-', 'unchecked'],
])('a full thin pool that now reads as empty in state "%s": %s', (state, expected) => {
  const nodeThinPools = keyedTestReadings({ alder: [{ vg: 'pve', lv: 'data', lv_state: state }] })
  const subject = { kind: 'node', id: 'alder/pve-data' } as const
  expect(classifyAbsence(ruleOf('thin-pool-metadata-filling'), { subject }, inputsOf({ nodeThinPools }))).toBe(expected)
})

test.each([
  ['node-offline', 'online', 'gone'],
  ['node-offline', 'cut-off', 'obsolete'],
  ['node-service-down', 'offline', 'obsolete'],
  ['node-service-down', 'cut-off', 'gone'],
  ['node-service-down', 'unknown', 'obsolete'],
  ['default-gateway-twice', 'offline', 'unchecked'],
  ['ha-reset-node', 'online', 'obsolete'],
] as const)('%s is no longer found for a node that is %s: %s', (rule, state, expected) => {
  const inputs = inputsOf({ nodes: testReading([node('alder', { state })]) })
  expect(classifyAbsence(ruleOf(rule), { subject: { kind: 'node', id: 'alder/part' } }, inputs)).toBe(expected)
})

test.each<[string, object, string]>([
  ['quorum-lost', {}, 'gone'],
  ['quorum-lost', { state: 'unknown' }, 'unchecked'],
  ['votes-fragile', { state: 'lost' }, 'obsolete'],
  ['quorum-split', { votes: [{ node: 'alder', votes: 1, present: false }] }, 'obsolete'],
])('%s is no longer found with the quorum %j: %s', (rule, values, expected) => {
  const inputs = inputsOf({ quorum: testReading(quorum(values)) })
  expect(classifyAbsence(ruleOf(rule), { subject: { kind: 'cluster', id: 'quorum' } }, inputs)).toBe(expected)
})

test.each([
  ['backup-failed', 'guest', '100'],
  ['node-memory-high', 'node', 'gone/memory'],
] as const)('%s is not resolved because its %s has vanished', (rule, kind, id) => {
  const inputs = inputsOf({ guests: testReading([]), nodes: testReading([node('alder')]) })
  expect(classifyAbsence(ruleOf(rule), { subject: { kind, id } }, inputs)).toBe('obsolete')
})
