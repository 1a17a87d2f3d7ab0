import { findCauses } from '@steward/causes'
import { type Benchmark, resultWithMaximum, timeAlternately } from '../result.ts'

function explaining(length: number): () => void {
  const log = Array.from({ length }, (_, at) =>
    at % 10 === 0
      ? `INFO: tar: ./srv/${at}: Warning: Cannot stat: Input/output error`
      : `2026-01-05 02:00:00 INFO: ${at % 100}% (${at} MiB of 900 GiB) in ${at}s, read: 110 MiB/s, write: 98 MiB/s`,
  ).with(-1, 'zstd: error 70 : Write error : No space left on device')
  return () => {
    const [found] = findCauses({ type: 'vzdump', log })
    if (found?.definition.id !== 'backup-storage-full') throw new Error('the cause in the last line was not found')
  }
}

/** Measures whether finding a cause takes longer per line in a long log. */
export const explainBenchmark: Benchmark = {
  figures: ['explain.growth'],
  run() {
    const [large, small] = [explaining(100_000), explaining(10_000)]
    timeAlternately(large, small, 2)
    const { one, two } = timeAlternately(large, small, 11)
    return Promise.resolve([resultWithMaximum('explain.growth', one / 10 / two, 1.2)])
  },
}
