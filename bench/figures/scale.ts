import { setTimeout as wait } from 'node:timers/promises'
import { describeContainer } from '../../packages/pve-simulator/src/scenarios/builders/common.ts'
import type { Simulator } from '@steward/testing/start-simulator'
import { peakMib } from '../process-load.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { scrapeMetrics } from '../scrape.ts'
import { startBaselineServer } from '../start-baseline-server.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'

/** Compares scraping the metrics of 5,000 guests with a bare route that sends the same bytes. */
export const metricsScrapeBenchmark: Benchmark = {
  figures: ['metrics.scrape-ratio', 'metrics.scrape-ms'],
  run: () =>
    withSimulator('large', async (simulator) => {
      const steward = await startSteward(simulator)
      await waitForInitialScan(steward)
      const read = () => scrapeMetrics({ steward, simulator, encoding: 'identity' })
      const bare = await startBaselineServer(await read())
      const ours: number[] = []
      const theirs: number[] = []
      for (let round = 0; round < 21; round += 1) {
        ours.push(await timed(read))
        theirs.push(await timed(async () => (await fetch(bare.url)).arrayBuffer()))
      }
      bare.stop()
      await steward.stop()
      return [
        resultWithMaximum('metrics.scrape-ratio', median(ours) / median(theirs), null),
        resultWithMaximum('metrics.scrape-ms', median(ours), null, 'ms'),
      ]
    }),
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now()
  await work()
  return performance.now() - from
}

const scrapeEveryMs = 15_000
/** The number of scrapes after the initial scan. */
const laterScrapes = 4

/** The peak memory of a server that connects to the simulated cluster `clusters` times, with each one scraped. */
async function peakOf(simulator: Simulator, clusters = 1): Promise<number> {
  const further = Array.from({ length: clusters - 1 }, (_, index) => `cluster-${index + 2}`)
  const steward = await startSteward(simulator, { stored: further })
  const look = { isOver: false }
  const scrapeAll = async () => {
    for (let left = laterScrapes; left > 0;) {
      try {
        for (const cluster of ['cluster', ...further]) await scrapeMetrics({ steward, simulator, cluster })
        if (look.isOver) left -= 1
      } catch (error) {
        // During the initial scan, the simulator may be too busy to check the token in time.
        if (look.isOver) throw error
        console.error(String(error))
      }
      await wait(scrapeEveryMs)
    }
  }
  try {
    await Promise.all([scrapeAll(), waitForInitialScan(steward).then(() => (look.isOver = true))])
    return peakMib(steward.pid)
  } finally {
    await steward.stop()
  }
}

/**
 * Compares peak memory per guest at 20,000 and at 5,000 guests, above a baseline of the same 32 nodes without guests.
 */
export const memoryGrowthBenchmark: Benchmark = {
  figures: ['scale.memory-growth', 'scale.memory-mib-20000'],
  async run() {
    const peakWith = (guests: number) => withSimulator('large', peakOf, ['--guests', String(guests)])
    const [empty = 0, small = 0, large = 0] = await Promise.all([0, 5000, 20_000].map(peakWith))
    return [
      resultWithMaximum('scale.memory-growth', (large - empty) / 20_000 / ((small - empty) / 5000), 1.2),
      resultWithMaximum('scale.memory-mib-0', empty, null, 'MiB'),
      resultWithMaximum('scale.memory-mib-5000', small, null, 'MiB'),
      resultWithMaximum('scale.memory-mib-20000', large, null, 'MiB'),
    ]
  },
}

/** Tests both capacity limits at once: 50 clusters, each with three nodes and 400 guests. */
export const manyClustersBenchmark: Benchmark = {
  figures: ['scale.memory-mib-50-clusters'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const { guests: present } = await simulator.ask<{ guests: unknown[] }>('/world')
      const guests = Array.from({ length: 400 - present.length }, (_, index) =>
        describeContainer([2000 + index, `app-${index}`, simulator.nodes[index % 3]?.name ?? ''], { memory: 64 }),
      )
      await simulator.ask('/world', { guests })
      return [resultWithMaximum('scale.memory-mib-50-clusters', await peakOf(simulator, 50), null, 'MiB')]
    }),
}
