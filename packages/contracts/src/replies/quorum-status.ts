import { z } from 'zod'
import { UnknownReason } from './resources.ts'

export const QuorumView = z
  .object({
    node: z.string(),
    quorate: z.boolean().nullable().describe('null if the node was not queried; `notAsked` gives the reason.'),
    online: z.array(z.string()).nullable(),
    readAt: z.number().nullable(),
    notAsked: z
      .enum(['not-yet', 'no-address', 'offline', 'failed', 'no-right', 'no-file-system', 'no-daemon', 'silent'])
      .nullable()
      .describe(
        '`no-file-system`: its API reports that pmxcfs is not running there. `no-daemon`: its proxy responds, but ' +
          'its pvedaemon does not. `silent`: its API has stopped responding to Steward, although the cluster still ' +
          'sees the node.',
      ),
    refused: z.literal(true).exactOptional().describe('The host responds, but the API port is closed.'),
    unreachable: z
      .literal(true)
      .exactOptional()
      .describe("No port at the node's address accepts connections: the network between it and Steward may be down."),
  })
  .describe("One node's own view of the cluster.")
export type QuorumView = z.infer<typeof QuorumView>

export const QuorumVote = z.object({ node: z.string(), votes: z.int(), present: z.boolean().nullable() })
export type QuorumVote = z.infer<typeof QuorumVote>

export const QuorumStep = z
  .object({
    node: z.string().nullable().describe("A node's name; null for the QDevice."),
    votes: z.int().describe('Votes present afterwards.'),
    quorate: z
      .boolean()
      .nullable()
      .describe('Whether the cluster then has quorum; null if the required number is not known (lowered by hand).'),
  })
  .describe('The votes after one voter has left or returned, with no other change.')
export type QuorumStep = z.infer<typeof QuorumStep>

export const QdeviceAdvice = z
  .enum(['add', 'keep', 'repair', 'remove', 'not-needed'])
  .describe(
    'A recommendation for the QDevice. `add`: an even number of nodes without one. `keep`, `repair`: there is ' +
      'one, and it is connected or not. `remove`: there is one although the number of nodes is odd. ' +
      '`not-needed`: odd and without one.',
  )
export type QdeviceAdvice = z.infer<typeof QdeviceAdvice>

export const QuorumStatus = z
  .object({
    state: z.enum(['quorate', 'lost', 'single-node', 'split', 'unknown']),
    unknown: UnknownReason.nullable(),
    votes: z.array(QuorumVote),
    expected: z.int().nullable(),
    needed: z.int().nullable(),
    present: z.int().nullable(),
    mayFail: z.int().nullable().describe('How many more votes may be lost before changes stop; null if not known.'),
    qdevice: z.object({ state: z.string(), host: z.string().nullable(), votes: z.int() }).nullable(),
    views: z.array(QuorumView),
    statusIsStale: z
      .boolean()
      .describe("True if `/cluster/status` and the HA manager disagreed, and the HA manager's answer was used."),
    expectedLowered: z
      .boolean()
      .describe('Fewer votes than configured are enough: the expected votes were lowered by hand (`pvecm expected`).'),
    ifFails: z
      .array(QuorumStep)
      .describe('For each present voter while the cluster has quorum: the situation after its failure.'),
    ifReturns: z.array(QuorumStep).describe('For each missing voter: the situation after only that one has returned.'),
    unheard: z
      .array(z.object({ node: z.string(), by: z.array(z.string()) }))
      .describe(
        'Nodes that respond to Steward but are not seen by other responding nodes. The fault is in corosync or in ' +
          'the network between them.',
      ),
    qdeviceAdvice: QdeviceAdvice.nullable().describe(
      'null if the QDevice or the number of nodes is not known, and for a single node.',
    ),
  })
  .describe(
    "The state of quorum, derived from every reachable node's `/cluster/status` and from " +
      '`/cluster/ha/status/current`, because `/cluster/status` alone is unreliable in both directions.',
  )
export type QuorumStatus = z.infer<typeof QuorumStatus>
