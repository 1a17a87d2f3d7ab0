import { z } from 'zod'

export const GuestBackup = z.object({
  vmid: z.int().describe("The guest's current VMID."),
  volid: z.string(),
  storage: z.string(),
  node: z.string().describe('A node with access to the storage.'),
  takenAt: z.number().describe('Unix seconds.'),
  bytes: z.number().nullable(),
  notes: z.string(),
  isProtected: z.boolean(),
  isEncrypted: z.boolean(),
  verified: z
    .string()
    .nullable()
    .describe('The verification result from Proxmox Backup Server ("ok", "failed"); null if not verified.'),
  formerVmid: z
    .int()
    .exactOptional()
    .describe(
      'The VMID under which PVE lists this backup. Present only if the guest was renumbered when its node ' +
        'joined the cluster.',
    ),
})
export type GuestBackup = z.infer<typeof GuestBackup>

export const BackupsReply = z
  .object({ rows: z.array(GuestBackup), unread: z.array(z.string()) })
  .describe(
    "A guest's backups, newest first. `unread` lists the storages that could not be read, with `?` for those " +
      'that the user may not see.',
  )
export type BackupsReply = z.infer<typeof BackupsReply>
