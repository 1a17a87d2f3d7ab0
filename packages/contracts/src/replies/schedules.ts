import { z } from 'zod'
import { ScheduleDefinition } from '../schedule-definition.ts'
import { CallResult, PlannedCall } from './connections.ts'
import { TranslatableMessage } from './message.ts'
import { RunCheck } from './run-plans.ts'

export { GuestSelector, Recurrence, ScheduleAction, ScheduleDefinition } from '../schedule-definition.ts'

export const ScheduleResult = z
  .object({
    dueAt: z.number(),
    run: z.int().nullable().describe('null if there was nothing to do.'),
    state: z.enum(['running', 'succeeded', 'nothing-to-do', 'skipped', 'missed', 'failed']),
    says: TranslatableMessage.nullable(),
    lateSec: z.number().describe('How long after `dueAt` the schedule acted.'),
    missedBefore: z.int().describe('Earlier times that passed without a run of their own, up to 100.'),
    undelivered: z
      .array(z.object({ vmid: z.int(), since: z.number() }))
      .exactOptional()
      .describe('The guests that did not get what was due, each with the first such time in a row.'),
  })
  .describe('What a schedule did at one of its times.')
export type ScheduleResult = z.infer<typeof ScheduleResult>

export const SchedulePause = z.object({
  at: z.number(),
  by: z.string().nullable().describe('null if Steward has paused the schedule.'),
  reason: TranslatableMessage.nullable(),
})
export type SchedulePause = z.infer<typeof SchedulePause>

export const ScheduleRow = z.object({
  id: z.int(),
  title: TranslatableMessage,
  definition: ScheduleDefinition,
  owner: z.string(),
  token: z.string().describe('The ID of the API token with which the schedule runs.'),
  paused: SchedulePause.nullable(),
  next: z
    .object({ at: z.number(), run: z.int().describe('Use `decideRun` with this ID to start it now or to skip it.') })
    .nullable(),
  results: z.array(ScheduleResult).describe('The last ten, newest first.'),
  problem: TranslatableMessage.nullable().describe('Why the schedule needs attention.'),
  mayEdit: z.boolean().describe('Whether the user may edit and resume the schedule, not only pause and remove it.'),
})
export type ScheduleRow = z.infer<typeof ScheduleRow>

export const TokenPlan = z
  .object({
    token: z.string(),
    permissions: z.array(z.object({ path: z.string(), privileges: z.array(z.string()) })),
    calls: z.array(PlannedCall).describe('Sent with the user’s own ticket. Empty if the token exists.'),
    adminCommands: z.array(z.string()).describe('The steps that the user lacks the permissions for.'),
  })
  .describe('An API token for unattended work, with its permissions and the calls that create it.')
export type TokenPlan = z.infer<typeof TokenPlan>

export const SchedulePlan = z.object({
  title: TranslatableMessage,
  times: z.array(z.number()).describe('The next five times.'),
  checks: z.array(RunCheck),
  token: TokenPlan.nullable().describe('null for restore tests, which share one token, and if the plan is blocked.'),
  blocked: z.boolean(),
  hash: z.string(),
})
export type SchedulePlan = z.infer<typeof SchedulePlan>

export const RestoreTestResult = z
  .enum(['proven', 'started', 'restored', 'failed', 'skipped', 'unchecked'])
  .describe(
    '`started`: but not inspected. `restored`: but not started. `unchecked`: the test broke off for another reason ' +
      'than the backup. Only `failed` blames the backup.',
  )
export type RestoreTestResult = z.infer<typeof RestoreTestResult>

export const RestoreTestRow = z.object({
  id: z.int(),
  vmid: z.int(),
  at: z.number(),
  run: z.int().nullable().describe('null for a test that was skipped.'),
  volume: z.string().nullable(),
  backupAt: z.number().nullable(),
  result: RestoreTestResult,
  says: TranslatableMessage,
  durationSec: z.number().nullable(),
  hasScreenshot: z.boolean(),
})
export type RestoreTestRow = z.infer<typeof RestoreTestRow>

export const RestoreTestsReply = z.object({
  isSetUp: z.boolean().describe('Whether Steward has the API token that restore tests use.'),
  tests: z.array(RestoreTestRow).describe('The last five of each guest, and its last restore, newest first.'),
  running: z.object({ run: z.int(), vmid: z.int() }).nullable(),
  leftovers: z.array(z.int()).describe('The VMIDs of copies that no test is using. Only for administrators.'),
})
export type RestoreTestsReply = z.infer<typeof RestoreTestsReply>

export const TokenSetUpReply = z.object({ ok: z.boolean(), results: z.array(CallResult) })
export type TokenSetUpReply = z.infer<typeof TokenSetUpReply>
