import type { ChartTable } from './series.ts'

const steps = [1, 2, 4, 6, 8, 10]

/** A round top of the scale whose half is round too. Sizes are round in KiB, MiB and so on. */
export function roundScaleMax({ values }: ChartTable, isBinary: boolean): number {
  const highest = Math.max(1, ...values.flat().map((value) => value ?? 0))
  const unit = isBinary ? 1024 ** Math.floor(Math.log(highest) / Math.log(1024)) : 1
  const power = 10 ** Math.floor(Math.log10(highest / unit))
  const top = (steps.find((step) => step * power * unit >= highest) ?? 10) * power
  return isBinary && top >= 1000 ? 1024 * unit : top * unit
}

type Scale = { max?: number | null | undefined; isBinary?: boolean }

/** The tops of the scales. A second line with a scale of its own is stretched to the first, on which all is plotted. */
export function fitToScales(table: ChartTable, first: Scale, second: Scale | undefined) {
  const topOf = (values: ChartTable['values'], { max, isBinary = false }: Scale) =>
    max || roundScaleMax({ ...table, values }, isBinary)
  if (!second) return { plotted: table, top: topOf(table.values, first), secondTop: 0 }
  const [left = [], right = []] = table.values
  const [top, secondTop] = [topOf([left], first), topOf([right], second)]
  const stretched = right.map((value) => value && (value / secondTop) * top)
  return { plotted: { ...table, values: [left, stretched] }, top, secondTop }
}

const hour = 3600

/** Four times to label: both ends, and round ones near the thirds. */
export function labelledTimes(from: number, to: number): number[] {
  const length = to - from
  const unit = length <= 3 * hour ? 300 : length <= 72 * hour ? hour : 24 * hour
  const round = (time: number) => {
    const offset = new Date(time * 1000).getTimezoneOffset() * 60
    const rounded = Math.round((time - offset) / unit) * unit + offset
    // In a short history the round time may be too near to another label.
    return Math.abs(rounded - time) > length / 12 ? time : rounded
  }
  return [from, round(from + length / 3), round(to - length / 3), to]
}
