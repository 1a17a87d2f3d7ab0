import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { promisify } from 'node:util'
import { startSimulator } from '@steward/testing/start-simulator'
import { resultWithMinimum, resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startBaselineServer } from '../start-baseline-server.ts'
import { startSteward } from '../steward-process.ts'

const run = promisify(execFile)
const rounds = 5
/** Chosen so that all rounds together stay below one user's rate limit per minute. */
const requestsPerRound = 220
const connections = 20

/**
 * Compares Steward's list of 5,000 guests with a bare Fastify route that sends the same bytes. A separate process
 * generates the load.
 */
export const guestListBenchmark: Benchmark = {
  figures: ['guests.throughput-ratio', 'guests.p99-ratio'],
  async run() {
    const simulator = await startSimulator(['--scenario', 'large'])
    const steward = await startSteward(simulator)
    const cookie = await steward.cookie()
    const list = `${steward.url}/api/clusters/cluster/guests`
    const body = Buffer.from(await (await fetch(list, { headers: { cookie } })).arrayBuffer())
    // Stopping PVE freezes the cluster state during the measurement.
    await simulator.stop()
    const bare = await startBaselineServer(body)
    const ours: Load[] = []
    const theirs: Load[] = []
    for (let round = 0; round < rounds; round += 1) {
      ours.push(await load(list, cookie))
      theirs.push(await load(bare.url, cookie))
    }
    bare.stop()
    await steward.stop()
    const ratio = (pick: (load: Load) => number) => median(ours.map(pick)) / median(theirs.map(pick))
    return [
      resultWithMinimum(
        'guests.throughput-ratio',
        ratio((item) => item.perSecond),
        0.5,
      ),
      resultWithMaximum(
        'guests.p99-ratio',
        ratio((item) => item.p99),
        3,
      ),
    ]
  },
}

type Load = { perSecond: number; p99: number }

async function load(url: string, cookie: string): Promise<Load> {
  const cannon = createRequire(import.meta.url).resolve('autocannon')
  const { stdout } = await run(
    process.execPath,
    [cannon, '-c', String(connections), '-a', String(requestsPerRound), '-j', '-H', `cookie=${cookie}`, url],
    { maxBuffer: 1e8 },
  )
  const report: { latency: { average: number; p99: number }; non2xx: number } = JSON.parse(stdout)
  if (report.non2xx > 0) throw new Error(`${url}: ${report.non2xx} requests failed`)
  return { perSecond: (connections * 1000) / report.latency.average, p99: report.latency.p99 }
}
