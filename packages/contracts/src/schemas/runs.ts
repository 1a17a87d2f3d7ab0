import { z } from 'zod'
import { cluster, emptyResponse, idempotencyKey, password, type Routes } from './fields.ts'

const runParams = cluster.extend({ run: z.string().regex(/^[1-9][0-9]{0,8}$/) })
const olderRuns = z.object({
  before: z.coerce.number().int().optional().describe('Lists the runs before this ID. An empty page is the last.'),
})
const rootSignIn = z.object({ password, otp: z.string().max(64).optional() })
const wanted = z.object({ runbook: z.string().max(60), input: z.unknown() })
const override = z
  .array(z.string().max(400))
  .max(1000)
  .optional()
  .describe('The blocks to override: the plan’s `mayOverride`.')

/** Planning, starting and following changes. */
export const runs = {
  listRunbooks: {
    summary: 'List the IDs of the runbooks that the user’s permissions allow',
    access: 'token',
    params: cluster,
    response: (r) => z.array(r.RunbookName),
  },
  listOffers: {
    summary: 'List the runs that can fix a problem',
    access: 'token',
    params: cluster,
    query: z.object({
      guide: z.string().max(80),
      vmid: z
        .string()
        .regex(/^[1-9][0-9]{2,8}$/)
        .optional()
        .describe('The guest that the guide is about. For a service, send `node` and `service` instead.'),
      node: z.string().max(63).optional(),
      service: z.string().max(40).optional(),
      rule: z.string().max(80).optional(),
      snapshot: z
        .string()
        .max(60)
        .optional()
        .describe('The name of an unfinished snapshot, if the problem names exactly one.'),
    }),
    response: (r) => z.array(r.RunOffer),
  },
  listRuns: {
    summary: 'List the unfinished and the 300 newest runs',
    access: 'token',
    params: cluster,
    query: olderRuns,
    response: (r) => z.array(r.RunRow),
  },
  listChildRuns: {
    summary: 'List the 500 newest runs that are part of another',
    access: 'token',
    params: cluster,
    query: olderRuns,
    response: (r) => z.array(r.RunRow),
  },
  planRun: {
    summary: 'Plan a change without sending anything',
    access: 'token',
    params: cluster,
    body: wanted.extend({ override }),
    response: (r) => r.RunPlan,
  },
  exportRun: {
    summary: 'Export a plan as a script or playbook',
    access: 'token',
    params: cluster,
    body: wanted.extend({ form: z.enum(['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python']) }),
    response: (r) => r.ExportReply,
  },
  startRun: {
    summary: 'Start or schedule a planned change',
    access: 'token',
    params: cluster,
    body: wanted.extend({
      hash: z.string().max(64).describe('The plan’s `hash`. The run is refused if the plan has changed since.'),
      key: idempotencyKey.describe(
        'An idempotency key, such as a UUID. A second request with the same key returns the same run.',
      ),
      confirm: z.string().max(200).optional().describe('The plan’s `confirm`. Leave it out if that is null.'),
      override,
      continues: z.int().positive().optional().describe('The ID of the run whose `result.remainder` this is.'),
      root: rootSignIn
        .optional()
        .describe('Credentials for steps that require root@pam: one sign-in for the whole run.'),
      planned: z
        .object({ from: z.number().int(), until: z.number().int() })
        .optional()
        .describe(
          'Schedules the run to start at `from`, and no later than `until`. The sign-in or API token is kept for it.',
        ),
    }),
    response: () => z.object({ id: z.int() }),
  },
  readRun: {
    summary: 'Read the state, steps and log of a run',
    access: 'token',
    params: runParams,
    response: (r) => r.RunReply,
  },
  checkCreatedGuest: {
    summary: 'Check the address, SSH server and agent of a guest that a run has created',
    access: 'token',
    params: runParams.extend({ vmid: z.string().regex(/^[1-9][0-9]{2,8}$/) }),
    response: (r) => r.GuestAccess,
  },
  takeNewSecret: {
    summary: 'Fetch, once, the token secret or password that a run has set',
    access: 'token',
    params: runParams,
    response: (r) => r.NewSecret,
  },
  decideRun: {
    summary: 'Confirm, cancel, retry, undo or abort a run',
    access: 'token',
    params: runParams,
    body: z.object({
      what: z
        .enum(['confirm', 'cancel', 'retry', 'undo', 'undo-anyway', 'give-up', 'take-over', 'start-now', 'keep-time'])
        .describe('`undo` stops before it would overwrite later changes; `undo-anyway` overwrites them.'),
    }),
    response: emptyResponse,
  },
  signInForRun: {
    summary: 'Sign in as root@pam for a run that is waiting for it',
    access: 'session',
    params: runParams,
    body: rootSignIn,
    response: emptyResponse,
  },
  listSavePoints: {
    summary: 'List save points',
    access: 'token',
    params: cluster,
    response: (r) => z.array(r.SavePointRow),
  },
  changeFreeze: {
    summary: 'Pause or resume all changes to a cluster',
    access: 'admin',
    params: cluster,
    body: z.object({
      frozen: z.boolean(),
      until: z.number().int().nullable().optional(),
      reason: z.string().max(500).optional(),
    }),
    response: emptyResponse,
  },
} as const satisfies Routes
