import { z } from 'zod'
import { FindingRow, FindingSeverity } from './findings.ts'

export const IncidentProblem = FindingRow.pick({
  id: true,
  rule: true,
  area: true,
  severity: true,
  impact: true,
  subject: true,
  params: true,
  since: true,
})
  .extend({
    role: z
      .enum(['cause', 'effect', 'event'])
      .describe('`effect`: about a guest that failed because of another problem. `event`: why a node rebooted.'),
    endedAt: z.number().nullable(),
    isUnseen: z.literal(true).exactOptional().describe('The problem was closed without being seen to end.'),
  })
  .describe('One occurrence of a problem in an incident, as it was at its worst.')
export type IncidentProblem = z.infer<typeof IncidentProblem>

export const IncidentGuest = z
  .object({
    vmid: z.int(),
    name: z.string(),
    node: z.string().describe('Where it ran before.'),
    state: z
      .enum(['down', 'unknown', 'back', 'kept-running', 'off', 'removed'])
      .describe('`kept-running`: it was only out of sight. `off`: it has been turned off on purpose since.'),
    since: z.number(),
    until: z.number().nullable().describe('When it worked again, or was turned off or removed.'),
    startedAt: z.number().nullable().describe('Its start before the incident, if it may have kept running.'),
    movedTo: z.string().nullable().describe('The other node on which it works again.'),
    isMovedByHa: z.boolean(),
  })
  .describe('A guest that an incident has affected.')
export type IncidentGuest = z.infer<typeof IncidentGuest>

export const IncidentState = z
  .enum(['active', 'partly-resolved', 'resolved', 'closed'])
  .describe(
    '`partly-resolved`: the cause is over, but guests are still off. `closed`: it ended without a recovery, because ' +
      'what had failed was removed, turned off, ignored or marked as seen.',
  )
export type IncidentState = z.infer<typeof IncidentState>

export const Incident = z
  .object({
    id: z.string().describe('Unique within a cluster.'),
    state: IncidentState,
    severity: FindingSeverity.describe('The highest so far.'),
    startedAt: z.number(),
    updatedAt: z.number().describe('When a problem, a guest or the state last changed.'),
    causeEndedAt: z.number().nullable(),
    endedAt: z.number().nullable(),
    cause: z.string().describe('The ID of the problem that explains it best.'),
    failures: z
      .array(z.string())
      .describe(
        'What has failed by itself: `node/pve1`, `storage/nas`, `guest/101`, `cluster` for the quorum, `ups` for the mains.',
      ),
    problems: z.array(IncidentProblem).describe('The one that began it comes first.'),
    guests: z.array(IncidentGuest),
    recurrences: z.int().describe('How many incidents with the same beginning came shortly before it.'),
    seen: z.object({ at: z.number(), by: z.string() }).nullable(),
  })
  .describe('An outage: its cause and all that has followed from it, until the guests work again.')
export type Incident = z.infer<typeof Incident>

export const IncidentsReply = z.object({
  incidents: z
    .array(Incident)
    .describe('Those of the last 31 days, newest first. Empty for users who may not see all guests and nodes.'),
})
export type IncidentsReply = z.infer<typeof IncidentsReply>
