import { readStoryRecordings, recordedStoryNames } from '@steward/pve-recordings'
import { afterAll, describe, expect, it } from 'vitest'
import { isInCallTable } from './recordings.ts'
import { replayStory } from './replay.ts'
import type { Outcome } from './requests.ts'
import { minimumMatchRates, storySetupOf } from './story.ts'

/**
 * Replays the recorded requests of a real PVE against the simulator, in order, and compares the responses.
 *
 * Every recording whose method and path are in the call table counts; one that cannot be sent counts as a difference.
 * The comparison rules are in `compare.ts`.
 *
 * The recordings also show which guests, storages, users and tasks existed and in what state (`recorded-state.ts`),
 * what an action's outcome implies about its guest, such as a lock or an ignored power button (`implied-state.ts`), and which
 * requests were sent without being recorded (`unrecorded-tasks.ts`). `stories/` adds by hand what was done outside the API:
 * power, network, daemons, `pvecm` and hanging storages.
 *
 * This is not circular: it describes the cluster as a scenario would, and never the shape of a response. No refusal,
 * log line or task result is taken from the recordings, so a missing field, a number sent as a string, a different
 * error message or a rule that PVE does not have still shows as a difference.
 */
const print = (line: string): void => void process.stdout.write(`${line}\n`)
const verbose = process.env.CONFORMANCE_VERBOSE === '1'

const total = { inTable: 0, compared: 0, agreeing: 0 }

const percent = (part: number, whole: number): string => `${((100 * part) / Math.max(1, whole)).toFixed(1)} %`

function summary(name: string, { inTable, compared, agreeing }: typeof total): string {
  return `${name}: ${inTable} in table, ${compared} compared, ${agreeing} agreeing, ${compared - agreeing} differing, ${inTable - compared} unreached: ${percent(agreeing, inTable)}`
}

function count(inTable: number, outcomes: readonly Outcome[]): typeof total {
  const compared = outcomes.filter((outcome) => outcome.reached).length
  const agreeing = outcomes.filter((outcome) => outcome.difference === undefined).length
  total.inTable += inTable
  total.compared += compared
  total.agreeing += agreeing
  return { inTable, compared, agreeing }
}

describe('the simulator responds as PVE did', () => {
  it.each(recordedStoryNames)('in the story %s', async (story) => {
    const recordings = readStoryRecordings(story).filter(isInCallTable)
    const { outcomes, factsSet } = await replayStory(storySetupOf(story), recordings)
    const counts = count(recordings.length, outcomes)
    print(`${summary(story, counts)} (${factsSet} facts set on the way)`)
    if (verbose)
      for (const outcome of outcomes)
        if (outcome.difference !== undefined) print(`  ${outcome.name} | ${outcome.call} | ${outcome.difference}`)
    expect(counts.agreeing / counts.inTable).toBeGreaterThanOrEqual(minimumMatchRates[story] ?? 1)
  })

  it('as a whole', () => {
    expect(total.agreeing / total.inTable).toBeGreaterThanOrEqual(minimumMatchRates.total ?? 1)
  })

  afterAll(() => print(summary('conformance', total)))
})
