import { expect, test } from 'vitest'
import { findingsOf, testReading } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { corosyncLinkFlapping } from './corosync-link-flapping.ts'

test.each([
  [[0, 600, 1200, 1800], 1],
  [[0, 600, 1200], 0],
  [[0, 2000, 4000, 6000], 0],
])('a link that went down at %j gives %i problems', (times, count) => {
  const event = journalEvent('[KNET  ] link: host: 2 link: 0 is down', { program: 'corosync', times })
  expect(findingsOf(corosyncLinkFlapping, journalInputs([event]))).toHaveLength(count)
})

test('a link that went down because a node failed or rebooted does not count', () => {
  const event = journalEvent('[KNET  ] link: host: 2 link: 0 is down', {
    program: 'corosync',
    times: [0, 600, 1200, 1800],
  })
  const observed = testReading({ nodeAbsences: [{ node: 'birch', from: 610, to: 900 }] } as never)
  expect(findingsOf(corosyncLinkFlapping, { ...journalInputs([event]), observed })).toEqual([])
})

test('a single drop hours later does not renew the problem', () => {
  const event = journalEvent('[KNET  ] link: host: 2 link: 0 is down', {
    program: 'corosync',
    at: 9000,
    times: [0, 600, 1200, 1800, 9000],
  })
  expect(findingsOf(corosyncLinkFlapping, journalInputs([event]))).toMatchObject([{ began: 1800 }])
})
