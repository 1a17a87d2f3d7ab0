import { expect, test } from 'vitest'
import { findingsOf, guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestsNotBackedUp } from './guests-not-backed-up.ts'

const facts = (left: number[], jobs = [{ id: 'b' }]) => ({
  backupJobs: testReading(jobs),
  notBackedUp: testReading(left.map((vmid) => ({ vmid, type: 'qemu' }))),
  guests: testReading([guest(101), guest(102), guest(9000, { template: true })]),
})
test('accepts a cluster whose guests are all in a job', () => {
  expect(subjectsOf(guestsNotBackedUp, facts([]))).toEqual([])
})
test('reports all missing guests in one problem', () => {
  expect(subjectsOf(guestsNotBackedUp, facts([101, 102]))).toEqual(['cluster/backup'])
  expect(paramsOf(guestsNotBackedUp, facts([101, 102]))).toMatchObject({
    count: 2,
    guests: '101, 102',
    names: 'guest-101, guest-102',
  })
})
test('ignores templates, and leaves a cluster without jobs to another rule', () => {
  expect(subjectsOf(guestsNotBackedUp, facts([9000]))).toEqual([])
  expect(subjectsOf(guestsNotBackedUp, facts([101], []))).toEqual([])
})
test('has a lower severity at home, where it is usually a choice', () => {
  expect(findingsOf(guestsNotBackedUp, facts([101]))).toMatchObject([{ severity: 'notice' }])
  expect(findingsOf(guestsNotBackedUp, facts([101]), { profile: 'production' })).toMatchObject([
    { severity: 'warning' },
  ])
})

test('counts a VMID that no longer exists', () => {
  expect(paramsOf(guestsNotBackedUp, facts([555]))).toMatchObject({ count: 1 })
})
