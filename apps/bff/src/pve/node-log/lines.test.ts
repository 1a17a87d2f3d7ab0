import { expect, test } from 'vitest'
import { deriveNodeClock, formatNodeLocalTime, parseJournalLine, timeOfCursor } from './lines.ts'

const utc = (text: string) => Date.parse(`${text}Z`) / 1000

test('the time zone of a node follows from a line and its cursor, also at the turn of the year', () => {
  const time = utc('2026-12-31T20:00:00')
  const line = 'Jan 01 01:30:00 pve sshd[7]: Accepted: <b>root</b>'
  expect(timeOfCursor(`s=ab;i=1;b=cd;m=2;t=${(time * 1e6 + 5).toString(16)};x=ef`)).toBe(time)
  const clock = deriveNodeClock(line, time)
  expect(parseJournalLine(line, clock)).toEqual({ at: time, source: 'sshd[7]', text: 'Accepted: <b>root</b>' })
  expect(parseJournalLine('Dec 31 23:30:00 pve kernel: up', clock).at).toBe(time - 7200)
  expect(formatNodeLocalTime(time, clock)).toBe('2027-01-01 01:30:00')
})

test('separators and continued messages have no time', () => {
  const clock = { offset: 0, near: utc('2026-06-01T00:00:00') }
  expect(parseJournalLine('-- Reboot --', clock)).toEqual({ at: null, source: '', text: '-- Reboot --' })
  expect(parseJournalLine('      second line: more', clock).at).toBeNull()
})
