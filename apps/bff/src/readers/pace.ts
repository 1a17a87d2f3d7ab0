import type { Picture } from '@steward/snapshot'

/**
 * Seconds between two readings: `watched` while a person has a page open, `idle` otherwise. `calm`: no page is open, every
 * node is online and has quorum, so that the reading would only confirm it. Without it, `idle` counts.
 */
export type Intervals = { watched: number; idle: number; calm?: number }

type Pace = keyof Intervals

/** Thousands of guests ask for it. Weak, because an old picture of so many guests is megabytes. */
const calm = new WeakMap<Picture, boolean>()

/** How often to read at this moment. */
export function createPace(watched: () => boolean, picture: () => Picture): (intervals: Intervals) => number {
  function pace(): Pace {
    if (watched()) return 'watched'
    const now = picture()
    if (!calm.has(now)) calm.set(now, isWell(now))
    return calm.get(now) ? 'calm' : 'idle'
  }
  return (intervals) => (intervals[pace()] ?? intervals.idle) * 1000
}

const isWell = ({ quorum, nodes }: Picture) =>
  (quorum.state === 'quorate' || quorum.state === 'single-node') &&
  !quorum.statusIsStale &&
  !quorum.expectedLowered &&
  [...nodes.values()].every(({ state, ghost }) => ghost || state === 'online')
