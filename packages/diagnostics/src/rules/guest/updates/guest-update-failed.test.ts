import { expect, test } from 'vitest'
import { classifyAbsence } from '../../../engine/absence.ts'
import { guest, subjectsOf, testReading } from '../../../testing/inputs.ts'
import { guestUpdateFailed } from './guest-update-failed.ts'

test('a failed update is reported for as long as its guest exists', () => {
  const texts = { reason: 'It broke', broken: 'nginx.service', packages: 'nginx 1.1' }
  const failed = [101, 102].map((vmid) => ({ vmid, run: 7, outcome: 'rolled-back' as const, ...texts }))
  const inputs = { guests: testReading([guest(101)]), guestUpdates: testReading({ failed, securityFixes: [] }) }
  expect(subjectsOf(guestUpdateFailed, inputs)).toEqual(['guest/101'])
})

test.each([
  [{}, 'gone'],
  [{ brokenByUpdate: true }, 'unchecked'],
  [{ pageCheck: { state: 'down', status: 500, since: 1 } }, 'obsolete'],
] as const)('a failure that is no longer reported for a guest with %j is %s', (values, absence) => {
  const inputs = { guests: testReading([guest(101, values)]) }
  expect(classifyAbsence(guestUpdateFailed, { subject: { kind: 'guest', id: '101' } }, inputs as never)).toBe(absence)
})

test.each([
  ['broken', true, 'outage'],
  ['rolled-back', false, undefined],
])('the outcome %s of a guest that is down (%s) has the impact %s', (outcome, brokenByUpdate, impact) => {
  const guestUpdates = testReading({ failed: [{ vmid: 101, outcome }] })
  const inputs = { guests: testReading([guest(101, { brokenByUpdate })]), guestUpdates }
  expect(guestUpdateFailed.check(inputs as never, {} as never).map((match) => match.impact)).toEqual([impact])
})

test.each([
  ['rolled-back', true, 'notice'],
  ['rolled-back', false, undefined],
  ['broken', true, 'critical'],
])('the outcome %s of an update that a user has started (%s) has the severity %s', (outcome, isAttended, severity) => {
  const inputs = {
    guests: testReading([guest(101)]),
    guestUpdates: testReading({ failed: [{ vmid: 101, outcome, isAttended }] }),
  }
  expect(guestUpdateFailed.check(inputs as never, {} as never).map((match) => match.severity)).toEqual([severity])
})
