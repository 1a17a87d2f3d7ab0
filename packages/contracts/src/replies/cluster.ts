import { z } from 'zod'
import { UpsStatus } from './ups.ts'
import { ErrorCode } from './errors.ts'
import { DiagnosisStatus } from './findings.ts'
import { QuorumStatus } from './quorum-status.ts'
import { Freeze } from './runs.ts'

export const SectionName = z.enum([
  'resources',
  'status',
  'tasks',
  'ha',
  'configNodes',
  'qdevice',
  'views',
  'nodeDetails',
  'guestConfigs',
  'history',
  'diagnosis',
])
export type SectionName = z.infer<typeof SectionName>

export const SectionStatus = z
  .object({
    part: SectionName,
    readAt: z.number().nullable(),
    error: z.object({ code: ErrorCode, message: z.string(), since: z.number() }).nullable(),
  })
  .describe('When a section of the cluster state was last read, and its current error, if any.')
export type SectionStatus = z.infer<typeof SectionStatus>

export const CertificateChange = z
  .object({ endpoint: z.string(), seen: z.string(), pinned: z.string() })
  .describe('A known address that presents a different certificate from the confirmed one.')
export type CertificateChange = z.infer<typeof CertificateChange>

export const ConnectionState = z.discriminatedUnion('state', [
  z
    .object({ state: z.literal('connected'), since: z.number(), changed: CertificateChange.exactOptional() })
    .describe('`changed`: one of several addresses is not used until its new certificate has been confirmed.'),
  z
    .object({ state: z.literal('joined'), cluster: z.string(), name: z.string() })
    .describe('The node behind this connection has become a member of another connected cluster.'),
  z.object({ state: z.literal('connecting') }),
  z.object({
    state: z.literal('away'),
    since: z.number(),
    nextTryAt: z.number(),
    message: z.string(),
    cause: z
      .enum(['pve-cluster', 'pvedaemon', 'slow'])
      .exactOptional()
      .describe('The stopped service of a node that answers, or `slow` after a single request has timed out.'),
  }),
  z.object({ state: z.literal('certificate-changed'), since: z.number(), ...CertificateChange.shape }),
  z.object({ state: z.literal('token-refused'), since: z.number(), message: z.string() }),
  z.object({ state: z.literal('waiting-for-sign-in') }),
])
export type ConnectionState = z.infer<typeof ConnectionState>

export const InitialLoadStatus = z
  .object({ part: z.string(), seconds: z.number() })
  .describe(
    'The progress of the initial load: the subject of most remaining requests, and roughly how long they will ' +
      'take.',
  )
export type InitialLoadStatus = z.infer<typeof InitialLoadStatus>

export const ClusterStatus = z.object({
  id: z.string(),
  at: z
    .number()
    .describe(
      'When this status was assembled (Unix milliseconds). An older status that arrives late must not replace a ' +
        'newer one.',
    ),
  name: z.string().nullable().describe("PVE's cluster name; null for a single node, or while it is not known."),
  singleNode: z.boolean().nullable(),
  quorum: QuorumStatus,
  version: z.string().nullable().describe('The PVE version of the node that responded, e.g. "9.2.11".'),
  parts: z.array(SectionStatus).describe('Each part of the data, with its age and any error.'),
  connection: ConnectionState.describe('Whether the connection as a whole works.'),
  reinstalled: z
    .object({ node: z.string(), isMember: z.boolean() })
    .exactOptional()
    .describe('A node at whose address a new installation of PVE answers, which Steward cannot read yet.'),
  isStalled: z
    .literal(true)
    .exactOptional()
    .describe('Steward has stopped polling PVE because of an internal fault, so all data is stale.'),
  requestsPerMinute: z.number().describe('What Steward sends to PVE.'),
  requestBudget: z.number(),
  judgement: DiagnosisStatus,
  ups: UpsStatus.exactOptional().describe('Absent without a UPS.'),
  incidents: z
    .array(z.object({ id: z.string(), awaited: z.int().describe('The number of guests that do not work again yet.') }))
    .exactOptional()
    .describe('The incidents that have not ended, as in `listIncidents`. Absent if there are none.'),
  firstLook: InitialLoadStatus.exactOptional().describe(
    'Present during the initial load, and while everything is reloaded after an outage.',
  ),
  freeze: Freeze.nullable().describe("Set while all of Steward's writes to this cluster are stopped."),
})
export type ClusterStatus = z.infer<typeof ClusterStatus>

export const NodeLoadSeries = z
  .object({
    node: z.string(),
    from: z.number().describe('The time of the first sample.'),
    step: z.number().describe('The seconds between two samples.'),
    cpu: z.array(z.number().nullable()),
    memory: z.array(z.number().nullable()),
  })
  .describe("A node's load over the last 24 hours, in five-minute steps; null where there is no sample.")
export type NodeLoadSeries = z.infer<typeof NodeLoadSeries>

export const FreeVmid = z.object({ vmid: z.int().nullable().describe("null if the datacenter's range has none left.") })
