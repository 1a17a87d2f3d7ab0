export const chartSpans = ['hour', 'day', 'week', 'month', 'year'] as const
export type ChartSpan = (typeof chartSpans)[number]
export const parseChartSpan = (text: string | undefined): ChartSpan => chartSpans.find((span) => span === text) ?? 'day'

/** One data point from PVE's RRD. A missing key is a gap. */
export type ChartPoint = Readonly<Partial<Record<string, number>>> & { readonly time: number }

/** Times and one list of values for each key, equally long; null where nothing was read. */
export type ChartTable = { times: number[]; values: (number | null)[][] }

/**
 * Converts readings to columns. Missing keys become null, and a row of nulls is inserted where whole readings are
 * missing, so that no line is drawn across the gap.
 */
export function toChartTable(readings: readonly ChartPoint[], keys: readonly string[]): ChartTable {
  const sorted = withoutOpenEnd(
    readings.toSorted((a, b) => a.time - b.time),
    keys,
  )
  const step = usualStep(sorted)
  const table: ChartTable = { times: [], values: keys.map(() => []) }
  const push = (time: number, reading: ChartPoint | null) => {
    table.times.push(time)
    for (const [index, key] of keys.entries()) table.values[index]?.push(valueOf(reading, key))
  }
  let last: number | null = null
  for (const reading of sorted) {
    if (last !== null && step > 0 && reading.time - last > step * 1.5) push(last + step, null)
    push(reading.time, reading)
    last = reading.time
  }
  return table
}

// PVE creates the newest row before it has values, so up to this many empty rows at the end are not a gap.
const openRows = 2

function withoutOpenEnd(sorted: readonly ChartPoint[], keys: readonly string[]): readonly ChartPoint[] {
  const last = sorted.findLastIndex((reading) => keys.some((key) => valueOf(reading, key) !== null))
  return last >= 0 && sorted.length - 1 - last <= openRows ? sorted.slice(0, last + 1) : sorted
}

const valueOf = (reading: ChartPoint | null, key: string): number | null => {
  const value = reading?.[key]
  return typeof value === 'number' && Number.isFinite(value) ? value : null
}

/** The most frequent distance between two readings. */
function usualStep(sorted: readonly ChartPoint[]): number {
  const counts = new Map<number, number>()
  for (const [index, reading] of sorted.entries()) {
    const before = sorted[index - 1]
    if (!before) continue
    const distance = reading.time - before.time
    counts.set(distance, (counts.get(distance) ?? 0) + 1)
  }
  let usual = 0
  let highest = 0
  for (const [distance, count] of counts) if (count > highest) [usual, highest] = [distance, count]
  return usual
}

/** Runs of rows in which nothing was read, as pairs of times. */
export function gapsOf({ times, values }: ChartTable): { from: number; to: number }[] {
  const gaps: { from: number; to: number }[] = []
  let from: number | null = null
  for (const [index, time] of times.entries()) {
    const isRead = values.some((column) => column[index] !== null)
    if (!isRead) from ??= times[index - 1] ?? time
    else if (from !== null) {
      gaps.push({ from, to: time })
      from = null
    }
  }
  const end = times.at(-1)
  if (from !== null && end !== undefined) gaps.push({ from, to: end })
  return gaps
}

/** The newest reading; the last row itself is often not complete yet. */
export function lastRowWithData({ times, values }: ChartTable): number | null {
  for (let index = times.length - 1; index >= Math.max(0, times.length - 3); index -= 1)
    if (values.some((column) => column[index] !== null)) return index
  return times.length === 0 ? null : times.length - 1
}

export function nearestRow({ times }: ChartTable, time: number): number | null {
  const distances = times.map((other) => Math.abs(other - time))
  return times.length === 0 ? null : distances.indexOf(Math.min(...distances))
}

/** Averages neighbouring rows, so that a line has no more points than the chart has room for. Gaps stay gaps. */
export function downsampleTable(table: ChartTable, maxRows: number): ChartTable {
  const size = Math.ceil(table.times.length / maxRows)
  if (size <= 1) return table
  const starts = table.times.flatMap((_, row) => (row % size === 0 ? [row] : []))
  const mean = (values: readonly (number | null)[]) =>
    values.includes(null) ? null : values.reduce<number>((sum, value) => sum + (value ?? 0), 0) / values.length
  return {
    times: starts.map((row) => mean(table.times.slice(row, row + size)) ?? 0),
    values: table.values.map((column) => starts.map((row) => mean(column.slice(row, row + size)))),
  }
}

/** The most points to plot: about one per five minutes of a day. */
export const maxPoints = 300

/** Replaces the last point of a line, after averaging, so that the chart shows exactly this value. */
export function endWithValue(table: ChartTable, last: number): ChartTable {
  const { times, values } = downsampleTable(table, maxPoints)
  return {
    times,
    values: values.map((column) => column.map((value, row) => (row === times.length - 1 ? last : value))),
  }
}

/** The nearest row within `radius` that belongs to a peak, or `row` itself if nothing there stands out. */
export function peakNear(values: readonly (number | null)[], row: number, radius: number): number {
  const valueAt = (index: number) => values[index] ?? 0
  const near = [...values.keys()].filter((index) => Math.abs(index - row) <= radius)
  const highest = Math.max(...near.map(valueAt))
  if (highest <= 2 * valueAt(row)) return row
  return (
    near.toSorted((a, b) => Math.abs(a - row) - Math.abs(b - row)).find((index) => valueAt(index) >= 0.8 * highest) ??
    row
  )
}
