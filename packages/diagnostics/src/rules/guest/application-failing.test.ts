import { expect, test } from 'vitest'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { applicationFailing } from './application-failing.ts'

test('each failing application of a running guest is a problem', () => {
  const failingApplications = [101, 102].flatMap((vmid) =>
    ['crm', 'wiki'].map((application) => ({ vmid, application, service: 'db', state: 'exited' as const })),
  )
  const inputs = {
    guests: testReading([guest(101), guest(102, { state: 'stopped' })]),
    guestUpdates: testReading({ failed: [], securityFixes: [], failingApplications }),
  }
  expect(subjectsOf(applicationFailing, inputs)).toEqual(['guest/101/crm', 'guest/101/wiki'])
})
