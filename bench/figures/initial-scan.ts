import type { ClusterStatus, FindingRow } from '@steward/contracts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

/** PVE's response time, typical of an ordinary network and node. */
const answerMs = 20
const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))

type Read = <T>(path: string) => Promise<T>

/** Measures the seconds from the first request to PVE until `until` returns. */
async function firstLook(
  scenario: string,
  until: (read: Read) => Promise<number>,
  args: readonly string[] = [],
): Promise<number> {
  return withSimulator(
    scenario,
    async (simulator) => {
      await simulator.event('latency', { ms: answerMs })
      const starting = startSteward(simulator, { stored: ['cluster'] })
      while ((await simulator.ask<{ total: number }>('/requests')).total === 0) await wait(20)
      const from = performance.now()
      const steward = await starting
      const cookie = await steward.cookie()
      const read = async <T>(path: string): Promise<T> =>
        // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the product's own routes
        (await (await fetch(`${steward.url}/api/clusters/cluster${path}`, { headers: { cookie } })).json()) as T
      const seconds = ((await until(read)) - from) / 1000
      await steward.stop()
      return seconds
    },
    args,
  )
}

/** Returns the time at which the headline first stops saying that Steward is still checking. */
async function knownAt(read: Read): Promise<number> {
  while (!(await isKnown(read))) await wait(100)
  return performance.now()
}

/** How long to watch. It must exceed the usual confirmation delay of a problem. */
const watchedMs = 45_000

/** Returns the last time at which the list of problems changed, had an unconfirmed entry, or was incomplete. */
async function settledAt(read: Read): Promise<number> {
  const endAt = performance.now() + watchedMs
  let last = { list: '', at: 0 }
  while (performance.now() < endAt) {
    const { judgement } = await read<ClusterStatus>('')
    const { rows } = await read<{ rows: FindingRow[] }>('/findings')
    const list = JSON.stringify(rows.map(({ id, state }) => `${id} ${state}`).toSorted())
    if (list !== last.list || !judgement.complete || rows.some(({ state }) => state === 'pending'))
      last = { list, at: performance.now() }
    await wait(200)
  }
  return last.at
}

/**
 * Whether the overview considers the state known: every input that can cause a warning was read, and no problem awaits
 * confirmation.
 */
async function isKnown(read: Read): Promise<boolean> {
  const { judgement } = await read<ClusterStatus>('')
  if (!judgement.complete) return false
  const { rows } = await read<{ rows: FindingRow[] }>('/findings')
  const grave = rows.filter(({ severity, under }) => severity !== 'notice' && under === null)
  return grave.some(({ state }) => state === 'open') || !grave.some(({ state }) => state === 'pending')
}

type Size = { guests: number; bound: number; rounds: number; world: string; args?: readonly string[] }

const firstLookAt = ({ guests, bound, rounds, world, args }: Size): Benchmark => {
  const figure = `first-look.seconds-${guests}`
  return {
    figures: [figure],
    async run() {
      const seconds: number[] = []
      for (let round = 0; round < rounds; round += 1) seconds.push(await firstLook(world, knownAt, args))
      return [resultWithMaximum(figure, median(seconds), bound, 's')]
    },
  }
}

const settled: Benchmark = {
  figures: ['first-look.settled-seconds'],
  async run() {
    const seconds: number[] = []
    for (let round = 0; round < 5; round += 1) seconds.push(await firstLook('home-lab', settledAt))
    return [resultWithMaximum('first-look.settled-seconds', median(seconds), 6, 's')]
  },
}

export const initialScanBenchmarks: readonly Benchmark[] = [
  settled,
  firstLookAt({ guests: 15, bound: 5, rounds: 5, world: 'home-lab' }),
  firstLookAt({ guests: 100, bound: 15, rounds: 5, world: 'large', args: ['--guests', '100'] }),
  firstLookAt({ guests: 5000, bound: 120, rounds: 1, world: 'large' }),
]
