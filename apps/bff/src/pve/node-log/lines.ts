import type { LogLine } from '@steward/contracts'

/** Lines have the node's local time without a year. `offset`: its seconds ahead of UTC; `near`: a time close to them. */
export type NodeClock = { offset: number; near: number }

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const form = /^(\w{3}) +(\d+) (\d\d):(\d\d):(\d\d) \S* (.*?): (.*)$/s
const longest = 4000
const quarterHour = 900
const day = 86_400

export function parseJournalLine(line: string, { offset, near }: NodeClock): LogLine {
  const [, name = '', date, hour, minute, second, source = '', text = ''] = form.exec(line.slice(0, longest)) ?? []
  const month = months.indexOf(name)
  if (month < 0) return { at: null, source: '', text: line.trim().slice(0, longest) }
  const year = new Date(near * 1000).getUTCFullYear()
  const [at = null] = [year - 1, year, year + 1]
    .map(
      (candidateYear) =>
        Date.UTC(candidateYear, month, Number(date), Number(hour), Number(minute), Number(second)) / 1000 - offset,
    )
    .toSorted((a, b) => Math.abs(a - near) - Math.abs(b - near))
  return { at, source, text: text.trimEnd() }
}

/** A cursor of the journal contains the time of its entry, in hexadecimal microseconds. */
export function timeOfCursor(cursor: string): number | null {
  const digits = /^s=.*;t=([0-9a-f]+)/.exec(cursor)?.[1]
  return digits === undefined ? null : Math.floor(Number.parseInt(digits, 16) / 1e6)
}

/**
 * Derives the node's UTC offset by comparing a line with its cursor. PVE's call for the time zone would need another
 * permission.
 */
export function deriveNodeClock(line: string, near: number): NodeClock {
  const ahead = (parseJournalLine(line, { offset: 0, near }).at ?? near) - near
  return { offset: Math.abs(ahead) < day ? Math.round(ahead / quarterHour) * quarterHour : 0, near }
}

/** Formats a time in the node's time zone, for `journalctl --since`. */
export const formatNodeLocalTime = (at: number, { offset }: NodeClock): string =>
  new Date((at + offset) * 1000).toISOString().slice(0, 19).replace('T', ' ')
