import { z } from 'zod'
import { ScheduleDefinition } from '../schedule-definition.ts'
import { cluster, emptyResponse, idempotencyKey, type Routes } from './fields.ts'

const rowId = z.string().regex(/^[1-9][0-9]{0,8}$/)
const scheduleParams = cluster.extend({ schedule: rowId })
const request = ScheduleDefinition.extend({
  id: z.int().optional().describe('The schedule to replace. Its user becomes the owner.'),
  key: idempotencyKey.describe(
    'A random text, such as a UUID. The same for planning and saving. Saving twice with it creates one schedule.',
  ),
})

/** Recurring schedules and restore tests. */
export const schedules = {
  listSchedules: {
    summary: 'List the user’s recurring schedules, or all for an administrator',
    access: 'token',
    params: cluster,
    response: (r) => z.array(r.ScheduleRow),
  },
  planSchedule: {
    summary: 'Check a schedule and show its times and token, without saving it',
    access: 'session',
    params: cluster,
    body: request,
    response: (r) => r.SchedulePlan,
  },
  saveSchedule: {
    summary: 'Create or replace a schedule, with its API token',
    access: 'session',
    params: cluster,
    body: request.extend({ hash: z.string().max(64).describe('The plan’s `hash`.') }),
    response: (r) => r.ScheduleRow,
  },
  pauseSchedule: {
    summary: 'Pause or resume a schedule',
    access: 'session',
    params: scheduleParams,
    body: z.object({ paused: z.boolean() }),
    response: (r) => r.ScheduleRow,
  },
  removeSchedule: {
    summary: 'Remove a schedule and its API token',
    access: 'session',
    params: scheduleParams,
    response: () => z.object({ tokenLeft: z.string().nullable().describe('A token that PVE did not remove.') }),
  },
  listRestoreTests: {
    summary: 'List the results of restore tests',
    access: 'token',
    params: cluster,
    response: (r) => r.RestoreTestsReply,
  },
  readRestoreTestScreenshot: {
    summary: 'Read the screenshot that a restore test has saved',
    access: 'token',
    params: cluster.extend({ test: rowId }),
    response: () => z.object({ png: z.string().describe('Base64.') }),
  },
  planRestoreTestToken: {
    summary: 'Show the API token of restore tests, and the calls that create it',
    access: 'admin',
    params: cluster,
    response: (r) => r.TokenPlan,
  },
  createRestoreTestToken: {
    summary: 'Create or replace the API token of restore tests',
    access: 'admin',
    params: cluster,
    response: (r) => r.TokenSetUpReply,
  },
  removeRestoreTestToken: {
    summary: 'Remove the API token of restore tests',
    access: 'admin',
    params: cluster,
    response: emptyResponse,
  },
} as const satisfies Routes
