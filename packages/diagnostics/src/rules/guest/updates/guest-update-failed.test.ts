import { expect, test } from 'vitest'
import { guest, subjectsOf, testReading } from '../../../testing/inputs.ts'
import { guestUpdateFailed } from './guest-update-failed.ts'

test('a failed update is reported for as long as its guest exists', () => {
  const texts = { reason: 'It broke', broken: 'nginx.service', packages: 'nginx 1.1', log: 'Setting up nginx' }
  const failed = [101, 102].map((vmid) => ({ vmid, run: 7, outcome: 'rolled-back' as const, ...texts }))
  const inputs = { guests: testReading([guest(101)]), guestUpdates: testReading({ failed, securityFixes: [] }) }
  expect(subjectsOf(guestUpdateFailed, inputs)).toEqual(['guest/101'])
})
