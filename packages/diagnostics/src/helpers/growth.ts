type Point = { at: number; used: number }
/**
 * A forecast of the days until a storage is full, with the earliest and latest estimate. `to` is null if it may never
 * fill up.
 */
export type FillForecast = { days: number; from: number; to: number | null }

const daySec = 86_400

/**
 * Forecasts when a storage will be full at its current growth rate, by least squares with a margin of two standard
 * errors. Returns null with less than three days or six points of history, without growth, or if the points scatter too
 * much.
 */
export function forecastDaysUntilFull(points: readonly Point[], max: number): FillForecast | null {
  const first = points[0]
  const last = points.at(-1)
  if (!first || !last || points.length < 6 || last.at - first.at < 3 * daySec) return null
  const count = points.length
  const meanAt = points.reduce((sum, point) => sum + point.at, 0) / count
  const meanUsed = points.reduce((sum, point) => sum + point.used, 0) / count
  const together = points.reduce((sum, point) => sum + (point.at - meanAt) * (point.used - meanUsed), 0)
  const spreadAt = points.reduce((sum, point) => sum + (point.at - meanAt) ** 2, 0)
  const spreadUsed = points.reduce((sum, point) => sum + (point.used - meanUsed) ** 2, 0)
  if (spreadAt === 0 || spreadUsed === 0 || together <= 0) return null
  // R squared. If the line explains less than half of the variance, the changes are the daily ups and downs of backups,
  // not growth.
  const explained = together ** 2 / (spreadAt * spreadUsed)
  if (explained < 0.5) return null
  const perSec = together / spreadAt
  // Readings from the same day are nearly identical, so the number of days is used as the sample size.
  const days = Math.min(count, (last.at - first.at) / daySec)
  const error = Math.sqrt((spreadUsed * Math.max(0, 1 - explained)) / spreadAt / days)
  const room = Math.max(0, max - last.used)
  const at = (speed: number) => room / speed / daySec
  const slowest = perSec - 2 * error
  return { days: at(perSec), from: at(perSec + 2 * error), to: slowest > 0 ? at(slowest) : null }
}
