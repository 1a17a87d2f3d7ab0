import { get } from 'node:http'
import { residentMib } from '../process-load.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { saveTenSchedules } from '../schedules.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const minute = 60_000
const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))

/** Measures the time from spawning the process to the first 200 on /readyz, for the bundle and for the sources. */
export const startTimeBenchmark: Benchmark = {
  figures: ['start.ready-ms', 'start.sources-ready-ms'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const bundle: number[] = []
      const sources: number[] = []
      const time = async (script: string) => {
        const start = performance.now()
        const steward = await startSteward(simulator, { script })
        const taken = performance.now() - start
        await steward.stop()
        return taken
      }
      for (let round = 0; round < 5; round += 1) {
        bundle.push(await time('dist/steward/steward.mjs'))
        sources.push(await time('apps/bff/src/main.ts'))
      }
      return [
        resultWithMaximum('start.ready-ms', median(bundle), null, 'ms'),
        resultWithMaximum('start.sources-ready-ms', median(sources), null, 'ms'),
      ]
    }),
}

/** Measures peak resident memory during five busy minutes with 5,000 guests and 200 streams. */
export const peakMemoryBenchmark: Benchmark = {
  figures: ['memory.rss-mib'],
  run: () =>
    withSimulator('large', async (simulator) => {
      const steward = await startSteward(simulator)
      const close = await openStreams(steward, 200)
      let highest = 0
      const until = Date.now() + 5 * minute
      while (Date.now() < until) {
        await wait(1000)
        highest = Math.max(highest, residentMib(steward.pid))
      }
      close()
      await steward.stop()
      return [resultWithMaximum('memory.rss-mib', highest, 320, 'MiB')]
    }),
}

/**
 * Compares the requests to PVE in five quiet minutes with 50 sessions of 5 users and with one. Both run at the same
 * time, each with its own world, so that a ten-minute poll falls into either both windows or none.
 */
export const pveRequestRateBenchmark: Benchmark = {
  figures: ['pve.requests-ratio-50-browsers'],
  async run() {
    const count = (browsers: number) =>
      withSimulator('home-lab', async (simulator) => {
        const steward = await startSteward(simulator)
        const begin = Date.now()
        await saveTenSchedules(steward)
        const close = await openPeople(steward, browsers)
        await wait(begin + 7 * minute - Date.now())
        const from = (await simulator.ask<{ total: number }>('/requests')).total
        await wait(5 * minute)
        const perMinute = ((await simulator.ask<{ total: number }>('/requests')).total - from) / 5
        close()
        await steward.stop()
        return perMinute
      })
    const [oneBrowser = 0, fifty = 0] = await Promise.all([1, 50].map(count))
    return [resultWithMaximum('pve.requests-ratio-50-browsers', fifty / oneBrowser, 1.2)]
  },
}

const people = ['root@pam', 'lena@pve', 'mia@pve', 'auditor@pve', 'nobody@pve']

/** Opens sessions for five users, each with an open page that loads its lists and its event stream. */
async function openPeople(steward: RunningSteward, sessions: number): Promise<() => void> {
  const closers: (() => void)[] = []
  for (let index = 0; index < sessions; index += 1) {
    // Sign-ins are limited to twelve per minute and address.
    if (index > 0 && index % 10 === 0) await wait(minute + 1000)
    const cookie = await steward.cookie(people[index % people.length])
    for (const list of ['guests', 'nodes', 'storages', 'tasks'])
      await (await fetch(`${steward.url}/api/clusters/cluster/${list}`, { headers: { cookie } })).arrayBuffer()
    closers.push(stream(steward, cookie))
  }
  return () => closers.forEach((close) => close())
}

/** A session allows 24 streams, and sign-ins are limited to twelve per minute and address. */
const streamsPerSession = 20

async function openStreams(steward: RunningSteward, count: number): Promise<() => void> {
  const closers: (() => void)[] = []
  let cookie = ''
  for (let index = 0; index < count; index += 1) {
    if (index % streamsPerSession === 0) cookie = await steward.cookie()
    closers.push(stream(steward, cookie))
  }
  return () => closers.forEach((close) => close())
}

function stream(steward: RunningSteward, cookie: string): () => void {
  const request = get(`${steward.url}/api/clusters/cluster/live`, { agent: false, headers: { cookie } }, (response) =>
    response.resume(),
  )
  request.on('error', () => undefined)
  return () => request.destroy()
}
