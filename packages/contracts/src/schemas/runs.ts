import { z } from 'zod'
import type { ExportReply, RunOffer, RunPlan, RunReply, RunRow, SavePointRow } from '../index.ts'
import { cluster, nothing, password, reply, type Routes } from './fields.ts'

const runParams = cluster.extend({ run: z.string().regex(/^[1-9][0-9]{0,8}$/) })
const rootSignIn = z.object({ password, otp: z.string().max(64).optional() })
const wanted = z.object({ runbook: z.string().max(60), input: z.unknown() })
/** The plan's `mayOverride`. */
const override = z.array(z.string().max(400)).max(1000).optional()

/** All changes. */
export const runs = {
  /** The ids of all runbooks: pages offer no others. */
  listRunbooks: { params: cluster, response: reply<string[]>() },
  listOffers: {
    params: cluster,
    query: z.object({
      guide: z.string().max(80),
      /** The subject of the guide: a guest, or a service of a node. */
      vmid: z
        .string()
        .regex(/^[1-9][0-9]{2,8}$/)
        .optional(),
      node: z.string().max(63).optional(),
      service: z.string().max(40).optional(),
      rule: z.string().max(80).optional(),
      /** The name of an unfinished snapshot, if the problem names a single one. */
      snapshot: z.string().max(60).optional(),
    }),
    response: reply<RunOffer[]>(),
  },
  listRuns: { params: cluster, response: reply<RunRow[]>() },
  planRun: { params: cluster, body: wanted.extend({ override }), response: reply<RunPlan>() },
  exportRun: {
    params: cluster,
    body: wanted.extend({ form: z.enum(['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python']) }),
    response: reply<ExportReply>(),
  },
  startRun: {
    params: cluster,
    body: wanted.extend({
      hash: z.string().max(64),
      // Created by the browser for each press of the button: a second request with it returns the same run.
      key: z.string().regex(/^[A-Za-z0-9-]{8,64}$/),
      confirm: z.string().max(200).optional(),
      override,
      // For steps that require root@pam: one sign-in for the whole run.
      root: rootSignIn.optional(),
      // The run begins then, and not after `until`; the user's sign-in is kept for it.
      planned: z.object({ from: z.number().int(), until: z.number().int() }).optional(),
    }),
    response: reply<{ id: number }>(),
  },
  readRun: { params: runParams, response: reply<RunReply>() },
  decideRun: {
    params: runParams,
    body: z.object({
      // `undo` asks before it overwrites later changes; `undo-anyway` confirms that.
      what: z.enum([
        'confirm',
        'cancel',
        'retry',
        'undo',
        'undo-anyway',
        'give-up',
        'take-over',
        'start-now',
        'keep-time',
      ]),
    }),
    response: nothing,
  },
  signInForRun: {
    params: runParams,
    body: rootSignIn,
    response: nothing,
  },
  listSavePoints: { params: cluster, response: reply<SavePointRow[]>() },
  changeFreeze: {
    params: cluster,
    body: z.object({
      frozen: z.boolean(),
      until: z.number().int().nullable().optional(),
      reason: z.string().max(500).optional(),
    }),
    response: nothing,
  },
} as const satisfies Routes
