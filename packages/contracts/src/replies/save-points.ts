import { z } from 'zod'

export const SavedGuest = z.object({ vmid: z.int(), name: z.string() })
export type SavedGuest = z.infer<typeof SavedGuest>

export const SavePointRow = z
  .object({
    name: z.string().describe('The name that all its snapshots share.'),
    label: z.string().describe('The name that the user gave it.'),
    at: z.number().describe('Unix seconds.'),
    until: z.number().describe('When it expires.'),
    isKept: z.literal(true).exactOptional().describe('The save point does not expire, whatever `until` says.'),
    guests: z.array(SavedGuest).describe('The guests that can be rolled back to it.'),
    missing: z.array(SavedGuest).describe('Guests that were selected but have no complete snapshot.'),
    unread: z.array(SavedGuest).describe('Guests whose snapshots could not be read.'),
    storages: z
      .array(z.string())
      .describe('The storages that hold its snapshots; empty if another installation created it.'),
  })
  .describe('A save point: snapshots of several guests taken together, as PVE currently lists them.')
export type SavePointRow = z.infer<typeof SavePointRow>
