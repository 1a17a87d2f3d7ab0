import { z } from 'zod'
import { GuestUpdateSettings } from '../guest-update-settings.ts'
import { TranslatableMessage } from './message.ts'

export { GuestUpdateSettings } from '../guest-update-settings.ts'

export const GuestPackageRow = z
  .object({
    name: z.string(),
    from: z.string().nullable(),
    to: z.string(),
    isSecurity: z.boolean().nullable().describe('null if the package manager does not mark security fixes.'),
  })
  .describe('A package in a guest; untrusted input.')
export type GuestPackageRow = z.infer<typeof GuestPackageRow>

export const GuestUpdateOutcome = z
  .enum([
    'updated',
    'up-to-date',
    'updated-unchecked',
    'held-back',
    'not-installed',
    'install-failed',
    'check-failed',
    'broken',
    'rolled-back',
  ])
  .describe(
    '`updated-unchecked`: nothing could be recorded to compare with, or replaced libraries are still in use. `held-back`: the update before it ' +
      'went wrong. `install-failed`: but nothing is known to be broken. `check-failed`: it is not known whether the guest works.',
  )
export type GuestUpdateOutcome = z.infer<typeof GuestUpdateOutcome>

export const GuestUpdateResult = z.object({
  run: z.int(),
  at: z.number(),
  outcome: GuestUpdateOutcome.nullable().describe('null while the update is running.'),
  says: TranslatableMessage.nullable(),
  isResolved: z.boolean().describe('What this update broke has been seen working again.'),
})
export type GuestUpdateResult = z.infer<typeof GuestUpdateResult>

export const GuestUpdateEstimate = z
  .object({ saveSec: z.number(), installSec: z.number(), rebootSec: z.number(), checkSec: z.number() })
  .describe('The expected duration of each phase. The guest is down for `rebootSec`.')
export type GuestUpdateEstimate = z.infer<typeof GuestUpdateEstimate>

export const GuestUpdateRow = z.object({
  vmid: z.int(),
  settings: GuestUpdateSettings.nullable().describe('null while updates are off for this guest.'),
  mayConfigure: z.boolean(),
  hidesPackages: z
    .literal(true)
    .exactOptional()
    .describe('Names of packages need VM.Console or a privilege of the guest agent.'),
  isSupported: z.boolean().describe('false for Windows, appliances and OCI containers; `obstacle` says why.'),
  looksCritical: z.boolean().describe('By its name, the guest is a router or a DNS server.'),
  obstacle: TranslatableMessage.nullable().describe('Why the last check failed, or why none is possible.'),
  output: z
    .string()
    .exactOptional()
    .describe('What the package manager printed in the failed check; untrusted input. Needs VM.Console.'),
  count: z
    .object({
      at: z.number(),
      system: z.string(),
      manager: z.enum(['apt', 'dnf', 'zypper', 'apk', 'pacman']),
      packages: z.int(),
      security: z.array(z.string()).nullable().describe('The packages with security fixes; null if unknown.'),
      needsReboot: z.boolean().nullable(),
      needsReview: z.boolean().describe('The update removes packages or changes the release, so it runs on its own.'),
      brokeBefore: z.boolean().describe('The last update went wrong, so only the guest’s own plan starts another.'),
    })
    .nullable()
    .describe('The last successful check. It is out of date if there is an `obstacle`.'),
  estimate: GuestUpdateEstimate.nullable(),
  last: GuestUpdateResult.nullable(),
})
export type GuestUpdateRow = z.infer<typeof GuestUpdateRow>

export const GuestUpdatesReply = z.object({
  guests: z.array(GuestUpdateRow).describe('In the order in which they would be updated.'),
  atOnce: z.int().describe('How many guests are updated at the same time.'),
})
export type GuestUpdatesReply = z.infer<typeof GuestUpdatesReply>

export const GuestUpdateDetails = GuestUpdateRow.extend({
  packages: z.array(GuestPackageRow),
  removals: z.array(z.string()),
  held: z.array(z.string()).describe('Held or phased packages, which an update leaves as they are.'),
  newRelease: z.string().nullable(),
  history: z
    .array(
      GuestUpdateResult.extend({
        packages: z.array(GuestPackageRow),
        error: z
          .string()
          .nullable()
          .describe('What the broken service has logged; untrusted input. null without VM.Console.'),
        log: z.string().nullable().describe('The end of the log; untrusted input. null without VM.Console.'),
      }),
    )
    .describe('The last five updates, newest first.'),
})
export type GuestUpdateDetails = z.infer<typeof GuestUpdateDetails>
