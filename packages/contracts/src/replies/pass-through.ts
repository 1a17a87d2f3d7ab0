import { z } from 'zod'

export const PassThroughEnvelope = z
  .object({
    data: z.unknown(),
    readAt: z.number().describe('Unix seconds.'),
    via: z.string().describe('The node whose API responded.'),
    total: z.int().exactOptional(),
    changes: z.string().exactOptional(),
  })
  .describe("PVE's own `data`. The fields that Steward uses are validated; all others are passed on unchanged.")
export type PassThroughEnvelope = z.infer<typeof PassThroughEnvelope>
