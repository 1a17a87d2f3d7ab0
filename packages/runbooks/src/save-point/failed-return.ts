import { type TranslatableMessage, traitsOf } from '@steward/contracts'
import * as z from 'zod'
import type { RunRecord } from '../engine/record.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { savePointOf } from '../shared/save-point-name.ts'

const Child = z.object({
  runbook: z.string(),
  input: z.object({ vmid: z.number(), name: z.string() }),
  facts: z.object({
    guest: z.object({ name: z.string() }),
    snapshots: z.array(z.object({ name: z.string(), description: z.string().default('') })),
  }),
})

/** What a return to a save point has removed for guests that it then did not bring back. */
export function describeFailedReturn(
  children: readonly Pick<RunRecord, 'runbook' | 'state' | 'input' | 'facts'>[],
): TranslatableMessage | null {
  const done = children.flatMap((child) => (child.state === 'succeeded' && Child.safeParse(child).data) || [])
  const back = new Set(
    done.flatMap((child) => (traitsOf(child.runbook).guestData === 'reverted' ? child.input.vmid : [])),
  )
  const removals = done.filter(({ input }) => !back.has(input.vmid))
  if (removals.length === 0) return null
  const labels = removals.flatMap(({ input, facts }) =>
    facts.snapshots.flatMap((snapshot) =>
      snapshot.name === input.name ? (savePointOf(snapshot)?.label ?? snapshot.name) : [],
    ),
  )
  const names = removals.map(({ facts }) => facts.guest.name)
  return say('savepoint.not-back', { names: listNames([...new Set(names)]), labels: listNames([...new Set(labels)]) })
}
