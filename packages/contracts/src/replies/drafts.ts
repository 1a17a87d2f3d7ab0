import { z } from 'zod'

export const DraftRow = z
  .object({
    name: z.string().nullable().describe('The name entered for the new object; null if there is none yet.'),
    id: z.string(),
    runbook: z.string(),
    guest: z.string().nullable().describe('The VMID of the guest that the form is about.'),
    savedAt: z.number(),
  })
  .describe('A partly completed form. Drafts never contain secrets.')
export type DraftRow = z.infer<typeof DraftRow>

export const Draft = DraftRow.extend({
  version: z
    .int()
    .describe('Increases with each save. A save must name the version it is based on; 0 creates a new draft.'),
  typed: z
    .record(z.string(), z.union([z.string(), z.boolean(), z.array(z.string())]))
    .describe("The form's values by field name."),
})
export type Draft = z.infer<typeof Draft>
