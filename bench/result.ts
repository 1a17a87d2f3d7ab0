/** One benchmark result, printed as a line of JSON. `better` says in which direction it improves. */
export type BenchmarkResult = {
  figure: string
  value: number
  unit: string
  bound: number | null
  better: 'higher' | 'lower'
}
/** A benchmark produces one or more results. Both sides of a ratio are measured alternately in the same run. */
export type Benchmark = { figures: readonly string[]; run(): Promise<BenchmarkResult[]> }

export const resultWithMinimum = (figure: string, value: number, bound: number, unit = 'ratio'): BenchmarkResult => ({
  figure,
  value: round(value),
  unit,
  bound,
  better: 'higher',
})
export const resultWithMaximum = (
  figure: string,
  value: number,
  bound: number | null,
  unit = 'ratio',
): BenchmarkResult => ({
  figure,
  value: round(value),
  unit,
  bound,
  better: 'lower',
})

const round = (value: number) => Math.round(value * 1000) / 1000

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = Math.floor(sorted.length / 2)
  const at = (index: number) => sorted[index] ?? Number.NaN
  return sorted.length % 2 === 1 ? at(middle) : (at(middle - 1) + at(middle)) / 2
}

/** Times two functions alternately, and returns the median of each in milliseconds. */
export function timeAlternately(
  first: () => unknown,
  two: () => unknown,
  rounds: number,
): { one: number; two: number } {
  const times: { one: number[]; two: number[] } = { one: [], two: [] }
  for (let index = 0; index < rounds; index += 1) {
    times.one.push(timed(first))
    times.two.push(timed(two))
  }
  return { one: median(times.one), two: median(times.two) }
}

function timed(work: () => unknown): number {
  const start = performance.now()
  work()
  return performance.now() - start
}
