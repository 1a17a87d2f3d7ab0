import type { RrdPoint } from './replies.ts'

/** The seconds between a chart's points, so that it has fewer than 300. PVE 9 sends up to 1,460. */
export const rrdStepSec = { hour: 60, day: 300, week: 3600, month: 10_800, year: 172_800 } as const

/**
 * Averages points over intervals that begin at round times, so that series which were read at different moments line
 * up. A value that is missing in a whole interval stays missing.
 */
export function averageRrdPoints(points: readonly RrdPoint[], stepSec: number): RrdPoint[] {
  return [...Map.groupBy(points, ({ time }) => Math.floor(time / stepSec) * stepSec)].map(([time, group]) => {
    const means: Record<string, number> = {}
    for (const key of new Set(group.flatMap((point) => Object.keys(point)))) {
      const values = group.map((point) => point[key] ?? Number.NaN).filter(Number.isFinite)
      if (values.length > 0) means[key] = values.reduce((sum, value) => sum + value) / values.length
    }
    return { ...means, time }
  })
}
