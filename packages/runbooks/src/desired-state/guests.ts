import type * as z from 'zod'
import { block, defineRunbook, ok } from '../define-runbook.ts'
import { say } from '../say.ts'
import { differsFromDesiredState, readDesiredState, upgradeDesiredState, type DesiredStateReadings } from './guest.ts'
import { DesiredGuestsInput } from './schema.ts'

type Input = z.output<typeof DesiredGuestsInput>
type Readings = { different: readonly { vmid: number; found: DesiredStateReadings }[]; count: number }

/** Changes several guests to match one document. Those that already match are not touched. */
export const guestsDesiredState = defineRunbook<Input, Readings>({
  id: 'guests-wanted',
  input: DesiredGuestsInput,
  subject: () => ({ kind: 'bulk', id: 'wanted' }),
  async read({ guests }, pve) {
    const read = await inTurn(Object.entries(guests), async ([vmid, wanted]) => ({
      vmid: Number(vmid),
      found: await readDesiredState({ ...wanted, vmid: Number(vmid) }, pve),
    }))
    return { different: read.filter(({ found }) => !found.guest || differsFromDesiredState(found)), count: read.length }
  },
  stored: {
    version: 2,
    upgrade: (old: Readings) => ({
      ...old,
      different: old.different.map((entry) => ({ ...entry, found: upgradeDesiredState(entry.found) })),
    }),
  },
  title: (_, { different }) => say('wanted.title-many', { count: different.length }),
  checks: (_, { different, count }) =>
    different.length === 0
      ? [block('same', say('wanted.same-many', { count }))]
      : count > different.length
        ? [ok('same', say('wanted.left', { count: count - different.length }))]
        : [],
  steps: () => [],
  batch: ({ guests }, { different }) => ({
    runs: different.map(({ vmid }) => ({ runbook: 'guest-wanted', input: { ...guests[String(vmid)], vmid } })),
    atOnce: 2,
  }),
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  permissions: [{ privilege: 'VM.Config' }],
})

/** One after another, because each sends several requests to its node. */
async function inTurn<Item, Result>(items: readonly Item[], work: (item: Item) => Promise<Result>): Promise<Result[]> {
  const done: Result[] = []
  for (const item of items) done.push(await work(item))
  return done
}
