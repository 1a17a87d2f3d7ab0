import { z } from 'zod'
import { cluster, guestParams, emptyResponse, type Routes } from './fields.ts'

/** Problems, and the rules that find them. */
export const diagnosis = {
  listFindings: {
    summary: 'List problems',
    access: 'token',
    params: cluster,
    response: (r) => r.FindingList,
  },
  readTaskExplanation: {
    summary: 'Explain why a task has failed, from its log and the state of the cluster',
    access: 'token',
    params: cluster,
    query: z.object({ upid: z.string().max(600) }),
    response: (r) => r.Explanation,
  },
  readStuck: {
    summary: 'Explain why a guest is stuck and whether a shutdown would work',
    access: 'token',
    params: guestParams,
    response: (r) => r.StuckReply,
  },
  listRules: {
    summary: 'List all rules with their results and settings',
    access: 'token',
    params: cluster,
    response: (r) => r.RulesReply,
  },
  changeRules: {
    summary: 'Change the profile, switches, thresholds or exclusions of rules',
    access: 'admin',
    params: cluster,
    body: z.object({
      profile: z.enum(['home', 'production']).optional(),
      switches: z.record(z.string().max(80), z.boolean().nullable()).optional(),
      thresholds: z.record(z.string().max(120), z.number().nullable()).optional(),
      ignores: z.array(z.string().min(1).max(200)).max(200).optional(),
    }),
    response: (r) => r.RulesReply,
  },
  snoozeFinding: {
    summary: 'Snooze a problem',
    access: 'admin',
    params: cluster,
    body: z.object({ id: z.string().max(300), until: z.number().int(), reason: z.string().min(1).max(500) }),
    response: emptyResponse,
  },
  markFinding: {
    summary: 'Ignore a problem',
    access: 'admin',
    params: cluster,
    body: z.object({ id: z.string().max(300), reason: z.string().min(1).max(500) }),
    response: emptyResponse,
  },
  approveWebPage: {
    summary: "Allow Steward to request a guest's confirmed web page every minute, also at a private address",
    access: 'admin',
    params: guestParams,
    body: z.object({ url: z.string().max(2000) }),
    response: emptyResponse,
  },
  markFindingSeen: {
    summary: 'Close a problem about a past event, until the event recurs',
    access: 'admin',
    params: cluster,
    body: z.object({ id: z.string().max(300) }),
    response: emptyResponse,
  },
  reopenFinding: {
    summary: 'Stop snoozing or ignoring a problem',
    access: 'admin',
    params: cluster,
    body: z.object({ id: z.string().max(300) }),
    response: emptyResponse,
  },
} as const satisfies Routes
