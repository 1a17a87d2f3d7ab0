import * as z from 'zod'
import { defineRunbook } from '../define-runbook.ts'
import { guestsUpdate, hasSelection, noSelection, selectionFields } from '../guest-update/update-many.ts'
import { say } from '../say.ts'
import { upgradeReadings } from '../stored-readings.ts'
import type { Json } from '../text.ts'
import { clusterUpdate } from './cluster.ts'
import { guestHandlingField } from './readings.ts'

const Input = z
  .object({
    nodes: z.array(z.string().max(63)).min(1).max(64),
    /** What happens to the running guests of a node during its update. */
    runningGuests: guestHandlingField(),
    ...selectionFields,
  })
  .refine(hasSelection, noSelection)
type Input = z.infer<typeof Input>

const guestsInput = ({ vmids, applications }: Input) => ({ vmids, ...(applications && { applications }), by: 'batch' })

/** Updates nodes one after another, and then the packages inside guests, unless a node has failed. */
export const nodesAndGuestsUpdate = defineRunbook<Input, { ofNodes: Json; ofGuests: Json }>({
  id: 'nodes-and-guests-update',
  changes: ['packages'],
  input: Input,
  stored: {
    version: 2,
    upgrade: (old: { ofNodes: Json; ofGuests: Json }, { input }) => ({
      ...old,
      ofGuests: upgradeReadings(guestsUpdate, old.ofGuests, { version: 1, input: guestsInput(input) }),
    }),
  },
  subject: (input) => clusterUpdate.subject(input),
  read: async (input, pve) => ({
    ofNodes: await clusterUpdate.read(input, pve),
    ofGuests: await guestsUpdate.read(guestsInput(input), pve),
  }),
  title: () => say('update.title-with-guests'),
  checks: (input, { ofNodes, ofGuests }) => [
    ...clusterUpdate.checks(input, ofNodes).map((check) => ({ ...check, id: `nodes-${check.id}` })),
    ...guestsUpdate.checks(guestsInput(input), ofGuests),
  ],
  steps: () => [],
  batch(input, { ofNodes, ofGuests }) {
    const nodes = clusterUpdate.batch?.(input, ofNodes).runs ?? []
    const guests = guestsUpdate.batch?.(guestsInput(input), ofGuests) ?? { atOnce: 1, runs: [] }
    const after = nodes.flatMap(({ id }) => id ?? [])
    return { ...guests, runs: [...nodes, ...guests.runs.map((run) => ({ ...run, after }))] }
  },
  remainder: (input) => ({ runbook: 'nodes-and-guests-update', input }),
  impact: (input, { ofNodes }) => clusterUpdate.impact(input, ofNodes),
  permissions: [{ privilege: 'Sys.Modify' }, { privilege: 'VM.PowerMgmt' }],
})
