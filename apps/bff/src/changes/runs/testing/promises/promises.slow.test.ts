import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../../../testing/acquire-simulator.ts'
import { seededRandom } from './draw.ts'
import { exemptions } from './exemptions.ts'
import { offeredRunbookIds } from './offers.ts'
import { tryRenaming } from './renaming.ts'
import { steerToSuccess } from './steering.ts'
import { tryWorld, type BrokenPromise, type Tally } from './trial.ts'

/**
 * Looks for broken promises: in random worlds, the test plans the changes that forms and buttons offer. An accepted
 * plan must be carried out as promised, and a refused one must be refused by PVE too. `STEWARD_WORLDS=5000 … unit
 * promises.slow` tries that many worlds, and `STEWARD_MINUTES=30` as many as fit into that time, both from
 * `STEWARD_FIRST_WORLD`; `STEWARD_WORLD=1234` repeats one. A runbook that has not succeeded by then is steered to
 * success; `-t RUNBOOK` repeats that.
 */
const only = process.env['STEWARD_WORLD']
const first = Number(only ?? process.env['STEWARD_FIRST_WORLD'] ?? 1000)
const count = only === undefined ? Number(process.env['STEWARD_WORLDS'] ?? 9) : 1
const minutes = Number(process.env['STEWARD_MINUTES'] ?? 0)
const timeout = 1000 * (60 + count * 20 + minutes * 60)
const changes = 6

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
})
afterAll(() => simulator.stop())

/** Tries one world after the other, as many as this share of the number or of the time allows. Returns their number. */
async function inWorlds(share: number, tryOne: (seed: number) => Promise<void>): Promise<number> {
  const endMs = Date.now() + share * minutes * 60_000
  let tried = 0
  for (; tried < share * count || Date.now() < endMs; tried += 1) await tryOne(first + tried)
  return tried
}

const report = (text: string) => process.stdout.write(`${text}\n`)

const tally: Tally = { succeeded: [], refusedByPve: [], exempted: [], broken: [] }
afterAll(() => {
  const { succeeded, refusedByPve, exempted } = tally
  report(`${succeeded.length} runs of ${new Set(succeeded).size} of ${offeredRunbookIds.length} runbooks succeeded`)
  report(`${refusedByPve.length} blocked plans were refused by PVE too\nExemptions:`)
  for (const reason of exemptions)
    report(`${String(exempted.filter((used) => used === reason).length).padStart(5)} ${reason}`)
})

test('an accepted plan works, and PVE would refuse a refused one', { timeout }, async () => {
  report(`${await inWorlds(1, (seed) => tryWorld(simulator, seed, changes, tally))} worlds tried`)
  expect(grouped(tally.broken.splice(0))).toEqual([])
  if (only === undefined) expect(tally.refusedByPve).not.toEqual([])
})

test.runIf(only === undefined).each(offeredRunbookIds)('%s succeeds at least once', async (runbook) => {
  await steerToSuccess(simulator, runbook, tally)
  expect(grouped(tally.broken.splice(0))).toEqual([])
  expect(tally.succeeded).toContain(runbook)
})

test('renaming anything changes nothing else', { timeout }, async () => {
  const found: string[] = []
  const worlds = await inWorlds(1 / 3, async (seed) => {
    const differences = await tryRenaming(simulator, await seededRandom(seed))
    found.push(...differences.slice(0, 6).map((line) => `world ${seed}, ${line}`))
  })
  report(`${worlds} worlds renamed`)
  expect(found).toEqual([])
})

/** A problem that occurs in several worlds is reported once, with the first of them. */
function grouped(found: readonly BrokenPromise[]): string[] {
  const same = ({ kind, request, what }: BrokenPromise) =>
    `${kind} ${request.runbook}: ${what.join(' + ').replaceAll(/\d+/g, '#')}`
  return [...Map.groupBy(found, same).values()].map((broken) => {
    const { seed, kind, request, what, user, pve } = broken.toSorted((a, b) => a.seed - b.seed)[0]!
    return `${broken.length}× ${kind} ${request.runbook}: ${what.join(' + ')} (world ${seed}, ${user} on ${pve}, ${JSON.stringify(request.input)})`
  })
}
