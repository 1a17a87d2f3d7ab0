import { expect, test } from 'vitest'
import { rules } from '../rules/index.ts'
import { guest, inputsOf, keyedTestReadings, storage, testReading } from '../testing/inputs.ts'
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
