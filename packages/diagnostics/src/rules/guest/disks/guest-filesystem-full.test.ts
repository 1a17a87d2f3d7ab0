import { expect, test } from 'vitest'
import { keyedTestReadings, findingsOf, guest, now, testReading, subjectsOf } from '../../../testing/inputs.ts'
import { guestFilesystemFull } from './guest-filesystem-full.ts'

const gib = 1024 ** 3
const facts = (percent: number, more = {}, mount = '/') => ({
  guests: testReading([guest(101, more)]),
  agents: keyedTestReadings({
    101: {
      answers: true,
      message: null,
      since: now,
      fileSystems: [
        { mount, used: percent * gib, max: 100 * gib },
        { mount: '/srv', used: 20 * gib, max: 100 * gib },
      ],
    },
  }),
})

test('reports each file system, with a severity that depends on its usage', () => {
  expect(subjectsOf(guestFilesystemFull, facts(89))).toEqual([])
  expect(findingsOf(guestFilesystemFull, facts(93))).toMatchObject([
    { severity: 'warning', subject: { id: '101//' }, params: { mount: '/', percent: 93, free: 7 } },
  ])
  expect(findingsOf(guestFilesystemFull, facts(97))).toMatchObject([{ severity: 'critical' }])
})

test('ignores readings from before the guest was stopped or started again', () => {
  expect(subjectsOf(guestFilesystemFull, facts(99, { state: 'stopped' }))).toEqual([])
  expect(subjectsOf(guestFilesystemFull, facts(99, { startedAt: now }))).toEqual([])
})

test('ignores agents that do not report file systems', () => {
  const agents = keyedTestReadings({ 101: { answers: true, message: null, since: now, fileSystems: null } })
  expect(subjectsOf(guestFilesystemFull, { guests: testReading([guest(101)]), agents })).toEqual([])
  expect(subjectsOf(guestFilesystemFull, facts(0))).toEqual([])
})
