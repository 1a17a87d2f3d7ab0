import { z } from 'zod'
import { TranslatableMessage } from './message.ts'

export const SpaceProposal = z
  .object({
    id: z
      .string()
      .describe('For the runbook `free-space`. It changes whenever the proposal would touch anything else.'),
    title: TranslatableMessage,
    detail: TranslatableMessage,
    gain: z.number().nullable().describe('Bytes; null if it is only known afterwards.'),
    addsCapacity: z.boolean().describe('The storage grows, and nothing is deleted.'),
    loss: TranslatableMessage,
    lossDetail: TranslatableMessage,
    isOnlyCopy: z.boolean().describe('What is lost may exist nowhere else.'),
    isPreselected: z.boolean(),
  })
  .describe('One way to free up space.')
export type SpaceProposal = z.infer<typeof SpaceProposal>

const lines = z.array(z.object({ title: TranslatableMessage, detail: TranslatableMessage, bytes: z.number() }))
const kind = z
  .enum([
    'disks',
    'snapshots',
    'reserved',
    'backup',
    'import',
    'iso',
    'vztmpl',
    'journal',
    'packages',
    'kernels',
    'covered',
    'system',
    'unmeasured',
    'other',
  ])
  .describe('`covered`: files below a mount point. `unmeasured`: disks and snapshots whose real size is not known.')

export const SpaceReport = z
  .object({
    used: z.number(),
    free: z.number(),
    usedYesterday: z.number().nullable().describe('null if PVE has no history of that time.'),
    nextBackup: z
      .object({ name: z.string(), bytes: z.number() })
      .nullable()
      .describe('The guest with the largest backups here, and the estimated size of its next one.'),
    parts: z.array(z.object({ kind, bytes: z.number() })).describe('They add up to `used`.'),
    growth: lines.describe('What has changed in the last 24 hours.'),
    largest: lines.describe('The largest disks, among those whose real size is known.'),
    proposals: z
      .array(SpaceProposal)
      .describe('Those that the user may carry out, by gain; moves come before deletions.'),
    notes: z.array(TranslatableMessage),
    runningGuests: z.array(z.string()).describe('The names of the running guests that have a disk there.'),
  })
  .describe('What fills a storage or a root disk, in bytes, as far as the user may see it.')
export type SpaceReport = z.infer<typeof SpaceReport>
