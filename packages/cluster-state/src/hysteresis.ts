/**
 * Rounding with hysteresis. A value displayed as "3 %" need not be sent when it changes from 3.1 to 3.3, so the
 * displayed value is kept until the new one leaves its band. This keeps patches small and avoids flicker.
 */

/** Keeps `shown` while `next` is within `band` of it, otherwise rounds `next` to `step`. */
export function roundWithHysteresis(
  shown: number | null | undefined,
  next: number | undefined,
  grid: { step: number; band: number },
): number | null {
  if (next === undefined || !Number.isFinite(next) || next < 0) return null
  if (shown !== null && shown !== undefined && Math.abs(next - shown) < grid.band) return shown
  // Divide and multiply by the inverse: 0.07 stays 0.07 and does not become 0.07000000000000001.
  const inverse = 1 / grid.step
  return Math.round(next * inverse) / inverse
}

const load = { step: 0.01, band: 0.012 }

/** Rounds a fraction from 0 to 1 to whole percent, with hysteresis. */
export const stabilizeLoad = (shown: number | null | undefined, next: number | undefined) =>
  roundWithHysteresis(shown, next, load)

/** Rounds used bytes, with hysteresis, in steps of about half a percent of `max` and at least 1 MiB. */
export function stabilizeBytes(
  shown: number | null | undefined,
  next: number | undefined,
  max: number | undefined,
): number | null {
  return settleInSteps(shown, next, Math.max(1_048_576, Math.round((max ?? 0) / 200)))
}

/**
 * Rounds bytes to the three significant digits that are displayed. Half a percent of a large disk would be many times
 * the size of a guest.
 */
export function stabilizeSignificantBytes(shown: number | null | undefined, next: number | undefined): number | null {
  return settleInSteps(shown, next, Math.max(1_048_576, 10 ** (Math.floor(Math.log10(Math.max(1, next ?? 0))) - 2)))
}

/**
 * A value that is small compared with the step gets a smaller step, a tenth or less: a container's 240 KiB must not
 * become 0.
 */
function settleInSteps(shown: number | null | undefined, next: number | undefined, coarse: number): number | null {
  const fine = 10 ** (Math.floor(Math.log10(Math.max(1, next ?? 0))) - 1)
  const step = next !== undefined && next < 4 * coarse ? Math.min(coarse, fine) : coarse
  return roundWithHysteresis(shown, next, { step, band: step })
}

/** A rate in bytes per second, rounded to 1, 2 or 5 times a power of ten; below 100 B/s it is 0. */
export function stabilizeRate(shown: number | null | undefined, next: number | null): number | null {
  if (next === null) return null
  if (next < 100) return 0
  if (shown !== null && shown !== undefined && shown > 0 && next > shown * 0.5 && next < shown * 1.9) return shown
  const magnitude = 10 ** Math.floor(Math.log10(next))
  const lead = next / magnitude
  return Math.round((lead < 1.5 ? 1 : lead < 3.5 ? 2 : lead < 7.5 ? 5 : 10) * magnitude)
}
