import { z } from 'zod'
import { RunCheck, ShutdownSummary } from './run-plans.ts'
import { TokenPlan } from './schedules.ts'

export const UpsPlan = z
  .object({
    shutdown: ShutdownSummary.nullable(),
    checks: z.array(RunCheck),
    missing: z
      .array(z.object({ path: z.string(), privilege: z.string() }))
      .describe('The privileges that the user lacks to confirm it.'),
    token: TokenPlan,
    hash: z.string(),
  })
  .describe('What the automatic shutdown would do now, and the token with which it would do it.')
export type UpsPlan = z.infer<typeof UpsPlan>
