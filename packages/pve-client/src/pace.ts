/** How slowly one endpoint has lately answered calls that need only milliseconds. Times are in milliseconds. */
export type Pace = {
  note(tookMs: number, now: number): void
  isSlow(now: number): boolean
  /** How long a reply is worth waiting for; 0 for an endpoint that is not slow. */
  patienceMs(now: number): number
}

const slowFromMs = 2_000
/** PVE's own proxy gives up after this time. A later reply comes from a node that was frozen, rather than busy. */
const maxPatienceMs = 30_000
const rememberedMs = 120_000
/** On a loaded node, the time of the same call varies about this much. */
const spread = 3

export function createPace(): Pace {
  let slowest = { tookMs: 0, at: -Infinity }
  const isSlow = (now: number) => now - slowest.at < rememberedMs
  return {
    isSlow,
    note(tookMs, now) {
      if (tookMs < slowFromMs || tookMs > maxPatienceMs) return
      slowest = { tookMs: isSlow(now) ? Math.max(tookMs, slowest.tookMs) : tookMs, at: now }
    },
    patienceMs: (now) => (isSlow(now) ? Math.min(maxPatienceMs, slowest.tookMs * spread) : 0),
  }
}
