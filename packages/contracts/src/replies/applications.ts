import { z } from 'zod'
import { ApplicationSettings, OnFailure } from '../application-settings.ts'
import { GuestUpdateResult } from './guest-updates.ts'
import { TranslatableMessage } from './message.ts'

export { ApplicationSettings, OnFailure } from '../application-settings.ts'

export const RollbackCoverage = z
  .object({
    method: z.enum(['snapshot', 'backup']),
    covered: z
      .array(z.object({ kind: z.enum(['volume', 'path']), name: z.string() }))
      .describe('The writable volumes and paths that a rollback restores, besides the images and containers.'),
    outside: z
      .array(
        z.object({
          name: z.string().describe('A path in the guest, a volume, or the address of a database.'),
          reason: z.enum(['share', 'node-directory', 'not-backed-up', 'other-disk', 'driver', 'database', 'unknown']),
          source: z.string().nullable().describe('The share, directory, disk or driver.'),
        }),
      )
      .describe('What stays as the new version leaves it. `unknown`: Steward cannot tell where it is stored.'),
    others: z
      .array(
        z.object({
          kind: z.enum(['application', 'container', 'service', 'process', 'unknown']),
          name: z.string(),
          startsAtBoot: z.boolean(),
        }),
      )
      .describe('What else runs in the guest, and is rolled back too. `unknown`: not all of it could be read.'),
  })
  .describe('What a rollback of the guest means for one application. All names are untrusted input.')
export type RollbackCoverage = z.infer<typeof RollbackCoverage>

export const ImageState = z
  .enum(['available', 'up-to-date', 'pinned', 'built', 'not-checked'])
  .describe('`pinned`: a fixed tag or a digest, which never shows a newer release. `built`: not from a registry.')
export type ImageState = z.infer<typeof ImageState>

export const ApplicationService = z.object({
  name: z.string(),
  image: z.string(),
  tag: z.string().nullable().describe('null if the image is named by its digest alone.'),
  version: z.string().nullable().describe('From the label of the image.'),
  state: z.enum(['running', 'starting', 'unhealthy', 'restarting', 'exited', 'stopped']),
  update: ImageState,
  logLine: z
    .string()
    .nullable()
    .describe('What a failing service has logged, masked. null without VM.Console, and in a plan.'),
})
export type ApplicationService = z.infer<typeof ApplicationService>

export const ApplicationUpdateResult = GuestUpdateResult.extend({
  label: z.string().describe('Names this update in `application-rollback` and the other runs that follow it.'),
  isKept: z.boolean().describe('The check did not pass, and a user has kept the update.'),
})
export type ApplicationUpdateResult = z.infer<typeof ApplicationUpdateResult>

export const LeftAloneReason = z.enum([
  'not-compose',
  'oci',
  'other-tool',
  'steward',
  'edited',
  'unreadable',
  'no-compose',
  'stopped',
  'built',
])
export type LeftAloneReason = z.infer<typeof LeftAloneReason>

export const ApplicationRow = z
  .object({
    vmid: z.int(),
    name: z.string(),
    kind: z.enum(['compose', 'container', 'oci']).describe('A Compose project, or a container of Docker or of PVE.'),
    state: z
      .enum(['running', 'starting', 'failing', 'stopped', 'unknown'])
      .describe('At `listedAt` of its guest. `unknown`: the guest has not been read since its start, or cannot be.'),
    fault: z.object({ service: z.string(), state: z.enum(['unhealthy', 'restarting', 'exited']) }).nullable(),
    version: z.string().nullable().describe('From the label of its main image.'),
    tag: z.string().nullable().describe('The tag of its main image.'),
    webPage: z.string().nullable().describe('Confirmed by a user.'),
    proposedPages: z.array(z.string()).describe('From its labels and ports, the likeliest first.'),
    update: z.enum(['available', 'up-to-date', 'pinned', 'not-checked', 'left-alone']),
    newerTags: z.array(z.string()).describe('The tags for which the registry has a newer image.'),
    leftAlone: LeftAloneReason.nullable(),
    reason: TranslatableMessage.nullable().describe('Why it was not checked, or why Steward leaves it alone.'),
    isHeldBack: z.boolean().describe('Its last update went wrong, so only its own plan starts another.'),
    coverage: RollbackCoverage.nullable().describe('null for one that Steward leaves alone.'),
    onFailure: ApplicationSettings.shape.onFailure,
    last: ApplicationUpdateResult.nullable(),
  })
  .describe('All texts but `webPage` come from the guest, and are untrusted input.')
export type ApplicationRow = z.infer<typeof ApplicationRow>

export const ApplicationGuest = z.object({
  vmid: z.int(),
  isEnabled: z.boolean(),
  mayConfigure: z.boolean(),
  hidesDetails: z
    .boolean()
    .describe('Versions, tags and paths need VM.Console or a privilege of the guest agent, like package names.'),
  obstacle: TranslatableMessage.nullable().describe('Why the guest could not be read, or never can be.'),
  listedAt: z.number().nullable().describe('When its containers were last read.'),
  checkedAt: z.number().nullable().describe('When it last asked the registries.'),
})
export type ApplicationGuest = z.infer<typeof ApplicationGuest>

export const ApplicationsReply = z.object({
  guests: z.array(ApplicationGuest).describe('Without templates, Windows and OCI containers.'),
  applications: z.array(ApplicationRow).describe('By guest, and then by name.'),
})
export type ApplicationsReply = z.infer<typeof ApplicationsReply>

export const ApplicationUpdateRecord = ApplicationUpdateResult.extend({
  images: z
    .array(z.object({ service: z.string(), image: z.string(), from: z.string().nullable(), to: z.string().nullable() }))
    .describe('The images that were pulled, with the versions in their labels; the main one first.'),
  coverage: RollbackCoverage.nullable(),
  broken: z.array(z.string()).describe('What did not work after the update.'),
  error: z.string().nullable().describe('What the broken service has logged, masked. null without VM.Console.'),
  log: z.string().nullable().describe('The end of the output of Docker, masked. null without VM.Console.'),
  savedAt: z.number().nullable().describe('When the snapshot or backup was begun. A rollback loses what came later.'),
  startedAt: z.number().nullable().describe('When the services were recreated.'),
  checkedAt: z.number().nullable().describe('When the check of the update ended.'),
  rolledBackAt: z.number().nullable().describe('When the guest was stopped for the rollback.'),
  restoredAt: z.number().nullable().describe('Since when the old version has worked again.'),
  rollback: z.enum(['guest', 'images']).nullable().describe('`images`: the old images run with the data as it is.'),
  areTagsBack: z.boolean().describe('The tags were seen to name the old images again.'),
  checkedPage: z.string().nullable().describe('The web page that opened before the update, and so was checked.'),
  hasOldImages: z
    .boolean()
    .describe('It is the latest update or a failed one, and neither rolled back nor cleaned up.'),
  hasWayBack: z
    .boolean()
    .describe('It `hasOldImages`, its snapshot or backup is there, and the guest has not gone back since.'),
})
export type ApplicationUpdateRecord = z.infer<typeof ApplicationUpdateRecord>

export const ApplicationDetails = ApplicationRow.extend({
  services: z.array(ApplicationService).describe('Empty if its guest `hidesDetails`.'),
  history: z.array(ApplicationUpdateRecord).describe('The last five updates, newest first.'),
})
export type ApplicationDetails = z.infer<typeof ApplicationDetails>

export const ApplicationPlan = z
  .object({
    guest: z.string(),
    services: z.array(ApplicationService).describe('As of the last count. The run counts again first.'),
    coverage: RollbackCoverage,
    sharedTags: z
      .array(z.object({ name: z.string(), image: z.string() }))
      .describe('Other projects that use a replaced tag, and so get its new image when they are next recreated.'),
    webPage: z.string().nullable(),
    onFailure: OnFailure,
    mayRollBack: z.boolean().describe('Whether `roll-back` is possible: not from a backup, or in Steward’s own guest.'),
  })
  .describe('What an update of an application changes, and what a rollback would restore.')
export type ApplicationPlan = z.infer<typeof ApplicationPlan>
