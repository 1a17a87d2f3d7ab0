import { z } from 'zod'

export const GuestUpdateSettings = z.object({
  rollBack: z
    .boolean()
    .describe(
      'Roll back without asking if the update breaks the guest. That loses what it has written since the snapshot.',
    ),
  reboot: z.boolean().describe('Reboot the guest if the update needs it.'),
  isCritical: z.boolean().describe('Other guests depend on this one, so it is updated last and alone.'),
  backupStorage: z
    .string()
    .regex(/^[A-Za-z][\w.-]{0,99}$/)
    .nullable()
    .describe('For a guest that cannot have a snapshot. null: the storage of its last backup.'),
})
export type GuestUpdateSettings = z.infer<typeof GuestUpdateSettings>
