import { uncheckedRequest } from '@steward/contracts'
import * as z from 'zod'
import { defineRunbook, noImpact, type Runbook } from './define-runbook.ts'
import { say } from './say.ts'
import type { ServerTraits } from './server-traits.ts'

/** The input of a batch: each entry becomes a child run, with a limit for each node. */
const BatchInput = z.object({
  runs: z
    .array(z.object({ runbook: z.string().max(60), input: z.unknown(), stage: z.number().int().min(0).optional() }))
    .min(1)
    .max(1000),
  /** How many child runs may run at a time on one node; the others wait. */
  perNode: z.number().int().min(1).max(16).default(4),
})
type BatchInput = z.infer<typeof BatchInput>

export const batchRunbookId = 'many'

/** A batch of actions that were selected in a list: the same one for each object, or any combination. */
export const defineAdHocBatch = (traitsOf: (runbook: string) => ServerTraits): Runbook =>
  defineRunbook<BatchInput, null>({
    id: batchRunbookId,
    input: BatchInput,
    // The planner builds the subject's id from the child runs that are possible.
    subject: () => ({ kind: 'bulk', id: batchRunbookId }),
    read: async () => null,
    title({ runs }) {
      const [only = '', ...others] = new Set(runs.map(({ runbook }) => runbook))
      const title = others.length === 0 && traitsOf(only).batchTitle?.(runs.map(({ input }) => input))
      return title || say('many.title', { count: runs.length })
    },
    checks: () => [],
    steps: () => [],
    batch({ runs, perNode }) {
      const limits = runs.map(({ runbook }) => traitsOf(runbook).oneAtATime)
      return {
        runs: runs.map((run, at) => ({
          ...uncheckedRequest(run),
          ...(run.stage !== undefined && { stage: run.stage }),
          ...(limits[at] === 'cluster' && { lanes: [run.runbook] }),
        })),
        atOnce: limits.every((limit) => limit === 'node') || limits.includes('cluster') ? 1 : perNode,
      }
    },
    impact: () => noImpact,
    permissions: [],
  })
