import { expect, test } from 'vitest'
import { tryOutage } from './trial.ts'

/**
 * In random clusters a node dies, restarts, is cut off or returns reinstalled, during or before a change. The change
 * must end or ask within a simulated minute and say where its guests are, and the offered steps must lead back to a
 * healthy cluster. `STEWARD_OUTAGE_MINUTES=30 … unit outages.test` goes on for that long, from `STEWARD_FIRST_OUTAGE`;
 * `STEWARD_OUTAGE=1234` repeats one trial.
 */
const only = process.env['STEWARD_OUTAGE']
const first = Number(only ?? process.env['STEWARD_FIRST_OUTAGE'] ?? 2002)
const minutes = Number(process.env['STEWARD_OUTAGE_MINUTES'] ?? 0)
/** One for each kind of outage; two interrupt a change to guests, and two a change to a node. */
const minTrials = only === undefined ? 4 : 1
/** Most of a trial is waiting. */
const lanes = 2

test(
  'an interrupted change ends or asks, and the cluster can be repaired',
  { timeout: (minutes + 10) * 60_000 },
  async () => {
    const endMs = Date.now() + minutes * 60_000
    const found: string[] = []
    let next = first
    await Promise.all(
      Array.from({ length: lanes }, async () => {
        while (next < first + minTrials || Date.now() < endMs) {
          const seed = next
          next += 1
          const { story, broken } = await tryOutage(seed)
          const line = `${seed}: ${[...story, broken ?? 'repaired'].join(' → ')}`
          if (broken !== null) found.push(line)
          // Shows the progress of a long search.
          // oxlint-disable-next-line no-console
          if (minutes > 0 || only !== undefined) console.log(line)
        }
      }),
    )
    expect(found).toEqual([])
  },
)
