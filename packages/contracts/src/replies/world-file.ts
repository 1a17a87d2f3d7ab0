import { z } from 'zod'

export const WorldFile = z
  .object({
    format: z.literal('steward-world'),
    version: z.literal('1.0'),
    pve: z.string().describe('The PVE version, e.g. "9.2".'),
    leftOut: z
      .array(z.object({ part: z.string(), why: z.string() }))
      .describe('The sections that could not be read, each with the reason.'),
    world: z.record(z.string(), z.unknown()),
  })
  .describe('An anonymized copy of a cluster, which the demo can load.')
export type WorldFile = z.infer<typeof WorldFile>
