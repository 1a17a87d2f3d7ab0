import type { Availability, HistorySpan, HistoryState } from '@steward/contracts'
import type { PollingPeriod } from '../../data/store/tables/history.ts'

/** Longer gaps between readings are unknown time. */
export const maxReadingGapSec = 300
type Question = {
  /** Oldest first; the first state may have begun before the period. */
  states: readonly HistoryState[]
  watched: readonly PollingPeriod[]
  from: number
  to: number
}

const up = new Set(['running', 'online', 'available', 'restarted', 'migrating'])
/**
 * For these states, the start time proves that the object has been up since then, even while Steward was not polling.
 */
const proves = new Set(['running', 'online', 'restarted'])
const unknown = new Set(['unknown', 'node-offline'])
const judge = (state: string) => (up.has(state) ? 'up' : unknown.has(state) ? 'unknown' : 'down')

/** How long an object was up, down or in an unknown state. */
export function availabilityOf({ states, watched, from, to }: Question): Availability {
  const spans: HistorySpan[] = []
  const add = (span: HistorySpan) => {
    const last = spans.at(-1)
    if (span.to <= span.from) return
    if (last?.is === span.is && last.to === span.from) last.to = span.to
    else spans.push(span)
  }
  for (const [index, { at, state }] of states.entries()) {
    const begin = Math.max(at, from)
    const end = Math.min(states[index + 1]?.at ?? to, to)
    // Skip the time between an object's removal and its re-creation.
    if (state === 'gone') continue
    const is = judge(state)
    if (is === 'unknown' || proves.has(state)) add({ from: begin, to: end, is })
    else for (const piece of splitSpan({ from: begin, to: end, is }, watched)) add(piece)
  }
  const sum = (is: HistorySpan['is']) =>
    spans.reduce((total, span) => (span.is === is ? total + span.to - span.from : total), 0)
  const known = states.filter(({ state }) => !unknown.has(state))
  const ends = known.flatMap(({ at, state }, index) => {
    const last = known[index - 1]?.state ?? 'unknown'
    const wasThere = judge(last) === 'up' || (last === 'paused' && state !== 'paused')
    const hasEnded = state === 'restarted' || (state !== 'gone' && judge(state) === 'down')
    return at >= from && wasThere && hasEnded ? [state] : []
  })
  const pauses = ends.filter((state) => state === 'paused').length
  return {
    spans,
    upSec: sum('up'),
    downSec: sum('down'),
    unknownSec: sum('unknown'),
    stops: ends.length - pauses,
    pauses,
  }
}

/** Divides a span into times with readings and unknown times. */
function splitSpan({ from, to, is }: HistorySpan, watched: readonly PollingPeriod[]): HistorySpan[] {
  const pieces: HistorySpan[] = []
  let at = from
  for (const watch of watched) {
    if (watch.until <= at) continue
    if (watch.at >= to) break
    if (watch.at > at) pieces.push({ from: at, to: watch.at, is: 'unknown' })
    const end = Math.min(watch.until, to)
    pieces.push({ from: Math.max(at, watch.at), to: end, is })
    at = end
  }
  return at < to ? [...pieces, { from: at, to, is: 'unknown' }] : pieces
}
