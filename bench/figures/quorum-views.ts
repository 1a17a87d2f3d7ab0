import type { ClusterStatus } from '@steward/contracts'
import { defaultTimeouts } from '@steward/pve-client'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const scenario = 'large'
const rounds = 5
const betweenLooksMs = 50

/**
 * Measures the time from startup until each of 32 nodes has reported its view of the quorum or is marked silent. Four
 * of them accept connections but never respond.
 */
export const quorumViewsBenchmark: Benchmark = {
  figures: ['views.time-ratio'],
  run: () =>
    withSimulator(
      scenario,
      async (simulator) => {
        for (const { name } of simulator.nodes.filter((_, at) => at % 8 === 5))
          await simulator.event('node-hang', { node: name })
        const times: number[] = []
        for (let round = 0; round < rounds; round += 1) {
          const steward = await startSteward(simulator, { demo: true })
          const begin = performance.now()
          const cookie = await steward.cookie()
          for (;;) {
            const response = await fetch(`${steward.url}/api/clusters/${scenario}`, { headers: { cookie } })
            const { quorum }: ClusterStatus = JSON.parse(await response.text())
            const isComplete = quorum.views.every(({ notAsked }) => notAsked !== 'not-yet')
            if (quorum.views.length === simulator.nodes.length && isComplete) break
            await new Promise((done) => setTimeout(done, betweenLooksMs))
          }
          times.push(performance.now() - begin)
          await steward.stop()
        }
        return [resultWithMaximum('views.time-ratio', median(times) / defaultTimeouts.connectMs, 1.2)]
      },
      ['--guests', '200'],
    ),
}
