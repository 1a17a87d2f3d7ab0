import { z } from 'zod'
import { ApplicationName } from './application-settings.ts'

export const GuestSelector = z
  .union([
    z.strictObject({ vmids: z.array(z.int().min(100).max(999_999_999)).min(1).max(1000) }),
    z.strictObject({ tag: z.string().regex(/^\w[\w+.-]{0,127}$/) }),
    z.strictObject({ pool: z.string().regex(/^[\w.-]{1,128}(?:\/[\w.-]{1,128}){0,2}$/) }),
    z.strictObject({ all: z.literal(true) }),
  ])
  .describe('The guests on which a schedule acts. A tag or a pool is resolved each time. Templates are left out.')
export type GuestSelector = z.infer<typeof GuestSelector>

export const ScheduleAction = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['start', 'shutdown', 'reboot', 'restore-test']), guests: GuestSelector }),
  z
    .object({ kind: z.enum(['guest-updates', 'guest-update-check']), guests: GuestSelector })
    .describe('Acts on those of the guests for which updates are turned on.'),
  z
    .object({
      kind: z.literal('application-updates'),
      guests: GuestSelector,
      applications: z.array(ApplicationName).min(1).max(200).nullable().describe('Their names; null for all.'),
    })
    .describe('Acts on those of the guests for which applications are turned on.'),
  z
    .object({
      kind: z.literal('snapshot'),
      guests: GuestSelector,
      'keep-last': z
        .int()
        .min(1)
        .max(1000)
        .nullable()
        .describe('How many of the newest snapshots to keep; null for no limit.'),
      keepDays: z
        .int()
        .min(1)
        .max(3650)
        .nullable()
        .describe('The age in days at which a snapshot is deleted; null for no limit.'),
    })
    .refine((action) => action['keep-last'] !== null || action.keepDays !== null, {
      path: ['keep-last'],
      message: 'Set keep-last, keepDays or both.',
    })
    .describe('A snapshot expires when it exceeds either limit. At least one must be set.'),
  z.object({
    kind: z.literal('node-updates'),
    nodes: z
      .array(z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/))
      .min(1)
      .max(64),
    runningGuests: z
      .enum(['migrate', 'shutdown'])
      .describe('What happens to the running guests of a node that has to reboot.'),
  }),
])
export type ScheduleAction = z.infer<typeof ScheduleAction>

export const Recurrence = z.object({
  cron: z.string().max(200).describe('Five fields: minute, hour, day of the month, month, day of the week.'),
  timeZone: z.string().max(64).describe('An IANA name, such as `Europe/Berlin`.'),
})
export type Recurrence = z.infer<typeof Recurrence>

export const ScheduleDefinition = z.object({ action: ScheduleAction, recurrence: Recurrence })
export type ScheduleDefinition = z.infer<typeof ScheduleDefinition>
