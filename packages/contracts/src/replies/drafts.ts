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

export const RememberedChoices = z
  .object({
    keys: z
      .array(
        z.object({
          line: z.string(),
          isPreselected: z.boolean().describe('The user gave it to their last new guest.'),
        }),
      )
      .describe('Public SSH keys that the user has given to guests, the last used first.'),
    mirror: z.string().nullable().describe('The mirror of cloud images that the user chose last.'),
    mirrorUrl: z.string().nullable().describe('The address of the mirror `other`.'),
  })
  .describe('What forms suggest from a user’s earlier changes.')
export type RememberedChoices = z.infer<typeof RememberedChoices>
