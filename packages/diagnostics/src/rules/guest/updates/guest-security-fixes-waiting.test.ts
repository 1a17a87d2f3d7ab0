import { expect, test } from 'vitest'
import { guest, now, subjectsOf, testReading } from '../../../testing/inputs.ts'
import { guestSecurityFixesWaiting } from './guest-security-fixes-waiting.ts'

test('only fixes that have waited long in a running guest are reported', () => {
  const waiting = (vmid: number, days: number) => ({ vmid, since: now - days * 86_400, count: 1, packages: 'openssl' })
  const inputs = {
    guests: testReading([guest(101), guest(102), guest(103, { state: 'stopped' })]),
    guestUpdates: testReading({ failed: [], securityFixes: [waiting(101, 15), waiting(102, 7), waiting(103, 15)] }),
  }
  expect(subjectsOf(guestSecurityFixesWaiting, inputs)).toEqual(['guest/101'])
})
