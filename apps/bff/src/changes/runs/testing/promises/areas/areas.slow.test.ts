import { findRunbook } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { acquireSimulatorWithSsh } from '../../../../../testing/acquire-simulator.ts'
import type { SimulatorState } from '../broken-promises.ts'
import { openRandomWorld, type TestContext } from '../context.ts'
import { NothingToChoose, seededRandom } from '../draw.ts'
import { planOnly, readerOf } from '../planning.ts'
import { tryAndRecord, type Tally } from '../trial.ts'
import { randomWorld } from '../worlds.ts'
import type { Area, AreaContext } from './area.ts'
import { areas } from './index.ts'

const only = process.env['STEWARD_WORLD']
const first = Number(only ?? process.env['STEWARD_FIRST_WORLD'] ?? 1000)
const count = only === undefined ? Number(process.env['STEWARD_WORLDS'] ?? 1) : 1
/** Further worlds are tried until every runbook has succeeded: HA has groups on PVE 8, and rules on PVE 9. */
const maxExtraWorlds = only === undefined ? 10 : 0
const drawsPerRunbook = 10
/** HA, a resilver and the firewall's trial take minutes on the node's clock. */
const longestSleepMs = 5000

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
})
afterAll(() => simulator.stop())

async function drawAccepted(
  runbook: string,
  drawInput: NonNullable<Area['inputs'][keyof Area['inputs']]>,
  context: AreaContext,
  place: TestContext,
) {
  for (let drawn = 0; drawn < drawsPerRunbook; drawn += 1)
    try {
      const request = { runbook, input: await drawInput(context) }
      const plan = findRunbook(runbook)?.input.safeParse(request.input).success && (await planOnly(place, request))
      if (plan && !plan.blocked) return { request, plan }
    } catch (error) {
      if (!(error instanceof NothingToChoose)) throw error
    }
  return null
}

/** Returns whether the world suits the area. The series ends early once `isEnough` says so. */
async function trySeries(area: Area, seed: number, tally: Tally, isEnough: () => boolean): Promise<boolean> {
  const draw = await seededRandom(seed)
  const random = area.extend({ ...randomWorld(draw), user: 'root@pam' }, draw)
  if (!random) return false
  const { world, pve, user } = random
  const session = await openRandomWorld(simulator, random, longestSleepMs)
  try {
    let unchanged: TestContext | null = null
    // A run that was refused or has failed is drawn once more, because the next ones build on it.
    const turns = Object.entries(area.inputs).flatMap((entry) => [entry, entry])
    for (const [turn, [runbook, drawInput]] of turns.entries()) {
      if (isEnough()) break
      if (turn % 2 === 1 && (unchanged || tally.succeeded.at(-1) === runbook)) continue
      const place: TestContext = unchanged ?? (await session.look())
      const context = { simulator, world, draw, pve: await readerOf(place) }
      const accepted = await drawAccepted(runbook, drawInput, context, place)
      unchanged = accepted ? null : place
      if (!accepted) continue
      const { request, plan } = accepted
      const findBroken = await area.watch?.(context, plan)
      const before = await simulator.ask<SimulatorState>('/world')
      await tryAndRecord({ ...place, before, draw, tally, settleSec: area.settleSec }, request, { seed, pve })
      const what = (await findBroken?.()) ?? []
      if (what.length > 0) tally.broken.push({ kind: 'green', what, request, user, pve, seed })
    }
  } finally {
    await session.leave()
  }
  return true
}

test.each(Object.entries(areas))(
  'accepted changes of %s keep their promises',
  { timeout: (count + maxExtraWorlds) * 60_000 },
  async (_, area) => {
    const tally: Tally = { succeeded: [], refusedByPve: [], exempted: [], broken: [] }
    const untried = () => Object.keys(area.inputs).filter((runbook) => !tally.succeeded.includes(runbook))
    const needsMore = () => tally.broken.length === 0 && untried().length > 0
    for (let seed = first, tried = 0; tried < count + (needsMore() ? maxExtraWorlds : 0); seed += 1)
      if (await trySeries(area, seed, tally, () => tried >= count && !needsMore())) tried += 1
    expect(tally.broken.map((broken) => JSON.stringify(broken))).toEqual([])
    if (only === undefined) expect(untried()).toEqual([])
  },
)
