import { expect, test } from 'vitest'
import { findingsOf, guest, now, testReading } from '../../testing/inputs.ts'
import { journalInputs } from '../../testing/journal.ts'
import { nodeReset } from './node-reset.ts'

const after = (program: string, text: string) =>
  findingsOf(nodeReset, {
    ...journalInputs([], { lastBoot: { bootedAt: now - 30_000, before: [{ at: now - 30_100, program, text }] } }),
    guests: testReading([
      guest(101, { node: 'alder', state: 'stopped', lostWithNode: true }),
      guest(102, { node: 'alder', state: 'stopped' }),
    ]),
  })

test('hours after a power cut, it is reported with the guest that stayed off', () => {
  expect(after('CRON', 'x')).toMatchObject([
    {
      began: now - 30_100,
      params: { because: 'power loss or freeze' },
      explains: [{ id: 'alder/reset' }],
      includes: ['guest-lost-with-node:guest/101'],
    },
  ])
})

test('a requested reboot is no problem', () => {
  expect(after('systemd', 'Shutting down.')).toEqual([])
})

test('a reset after a hanging card ends when its offloading is turned off', () => {
  const before = [
    { at: now - 700, program: 'kernel', text: 'e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:' },
    { at: now - 640, program: 'watchdog-mux', text: 'client watchdog expired - disable watchdog updates' },
  ]
  const turnedOffAt = (at: number) =>
    findingsOf(nodeReset, {
      ...journalInputs([], { lastBoot: { bootedAt: now - 600, before }, offloadingOffAt: new Map([['eno1', at]]) }),
      guests: testReading([]),
    })
  expect(turnedOffAt(now - 9000)[0]?.explanation?.repairs).toMatchObject([
    { input: { node: 'alder', card: 'eno1' } },
    { path: 'cluster/quorum' },
  ])
  expect(turnedOffAt(now)).toEqual([])
})
