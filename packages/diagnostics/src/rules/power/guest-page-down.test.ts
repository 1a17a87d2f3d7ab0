import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
import { diagnoseSymptoms } from '../../symptoms/index.ts'
import { card, factsOf } from '../../testing/symptoms.ts'
import { firewallsOf } from '../../testing/firewall.ts'
import { findingsOf, guest, now, paramsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestPageDown } from './guest-page-down.ts'

const facts = (status: number | null, more: object = {}) => ({
  guests: testReading([
    guest(100, { webPage: 'http://a.lan/', pageCheck: { state: 'down', status, since: 1 }, ...more }),
  ]),
})

test('names the status of a failing page, or that there is none', () => {
  expect(paramsOf(guestPageDown, facts(502))).toMatchObject({ status: 502, url: 'http://a.lan/' })
  expect(paramsOf(guestPageDown, facts(404))).toMatchObject({ context: 'moved' })
  expect(paramsOf(guestPageDown, facts(null))).toMatchObject({ context: 'silent' })
})

test.each([{ state: 'stopped' }, { beingChanged: true }, { frozen: true }])('is silent for a guest with %j', (more) => {
  expect(subjectsOf(guestPageDown, facts(502, more))).toEqual([])
})

test.each([
  ['IN SSH(ACCEPT)\nIN DROP -source 10.0.0.2', {}, { context: 'rule', position: 1, port: 80 }],
  ['IN SSH(ACCEPT)', { source: null }, { context: 'firewall' }],
  ['IN Web(ACCEPT)', {}, { context: 'silent' }],
  ['IN DROP -source 10.0.0.2\nIN ACCEPT', { source: null }, { context: 'silent' }],
  ['IN DROP', { address: '10.0.0.80' }, { context: 'silent' }],
])('only blames the firewall if it surely blocks the request: %j, %j', (rules, request, expected) => {
  const page = { url: 'http://a.lan/', address: '10.0.0.100', port: 80, source: '10.0.0.2', ...request }
  const inputs = {
    ...firewallsOf({ guest: { rules }, page }),
    ...facts(null, { addresses: [{ text: '10.0.0.100', toldAt: null }] }),
  }
  expect(paramsOf(guestPageDown, inputs)).toMatchObject(expected)
})

const diagnosed = (status: number | null, more: object) =>
  findingsOf(guestPageDown, {
    ...facts(status),
    pageDiagnoses: testReading(new Map([['100', { status, startedAt: now, isRunning: false, cause: null, ...more }]])),
  }).map((found) => ({ ...found, labels: repairsOf(guestPageDown, found).map(({ label }) => label.en) }))[0]

test('waits ten seconds for its diagnosis', () => {
  expect(diagnosed(null, { isRunning: true, startedAt: now - 9 })?.unsure).toBe(true)
  expect(diagnosed(null, { isRunning: true, startedAt: now - 10 })?.unsure).toBeUndefined()
})

test('names the cause, and offers a reboot only where it can help', () => {
  const [cause] = diagnoseSymptoms(factsOf({ ct: { net0: card('ip=dhcp,link_down=1') } })).causes
  expect(diagnosed(null, { cause })).toMatchObject({
    params: { because: 'net0 is disconnected' },
    labels: [expect.stringContaining('Connect'), 'Diagnose'],
  })
  expect(diagnosed(500, {})?.labels).toEqual(['Diagnose'])
  expect(diagnosed(502, {})?.labels).toEqual(['Reboot', 'Diagnose'])
  expect(diagnosed(null, {})?.labels).toEqual(['Diagnose', 'Reboot'])
})
