import { z } from 'zod'
import { ConnectionState, SectionStatus } from './cluster.ts'
import { TranslatableMessage } from './message.ts'
import { ReadingMode, Realm } from './session.ts'

export const CertificateDetails = z
  .object({
    subject: z.string(),
    issuer: z.string(),
    validFrom: z.number(),
    validTo: z.number(),
    fingerprint: z.string().describe('SHA-256, "AA:BB:…".'),
    altNames: z.array(z.string()),
    selfSigned: z.boolean(),
    trusted: z.boolean().describe("The system's certificate store trusts the certificate for this host name."),
  })
  .describe("What a user needs in order to decide whether to trust a node's certificate. Dates are Unix seconds.")
export type CertificateDetails = z.infer<typeof CertificateDetails>

export const ProbeReply = z.object({
  host: z.string(),
  port: z.int(),
  certificate: CertificateDetails,
  compareCommand: z.string().describe('The command that shows the same fingerprint on the node.'),
  known: z
    .string()
    .nullable()
    .describe('The name of a connection for which this certificate has already been confirmed.'),
})
export type ProbeReply = z.infer<typeof ProbeReply>

export const ConnectionEndpoint = z.object({
  node: z.string().nullable(),
  host: z.string(),
  port: z.int(),
  fingerprint: z.string().nullable(),
  fingerprintFrom: z
    .enum(['person', 'cluster', 'system'])
    .describe(
      'Where the fingerprint comes from: a user confirmed it, or the cluster reported it over a pinned connection.',
    ),
  reachable: z.boolean().nullable(),
  lastError: z.string().nullable(),
  roundTripMs: z.number().nullable(),
})
export type ConnectionEndpoint = z.infer<typeof ConnectionEndpoint>

export const Connection = z.object({
  id: z.string(),
  name: z.string(),
  createdAt: z.number(),
  reading: ReadingMode.nullable(),
  tokenId: z
    .string()
    .nullable()
    .describe('The API token that Steward reads with, without its secret, e.g. "steward@pve!reading".'),
  madeReader: z.boolean().describe('Steward created the user, role and token itself, and can remove them again.'),
  endpoints: z.array(ConnectionEndpoint),
  state: ConnectionState,
  parts: z.array(SectionStatus),
  requestsPerMinute: z.number(),
  requestBudget: z.number(),
  realms: z.array(Realm).nullable(),
})
export type Connection = z.infer<typeof Connection>

export const PlannedCall = z
  .object({
    method: z.enum(['GET', 'POST', 'PUT', 'DELETE']),
    path: z.string(),
    parameters: z.record(z.string(), z.string()),
    command: z.string().describe("The equivalent command for a node's shell."),
    purpose: z.enum([
      'create-role',
      'create-limited-role',
      'extend-role',
      'create-pool',
      'create-user',
      'create-token',
      'grant-path',
      'remove-token',
      'remove-user',
      'remove-role',
    ]),
  })
  .describe('A PVE call that Steward will make or has made, in a form that the user can review first.')
export type PlannedCall = z.infer<typeof PlannedCall>

export const CallResult = z.object({
  call: PlannedCall,
  outcome: z.enum(['done', 'already-there', 'failed', 'not-tried']),
  message: z.string().nullable(),
})
export type CallResult = z.infer<typeof CallResult>

export const FeatureId = z
  .enum(['guests', 'nodes', 'storages', 'cluster', 'tasks', 'pools', 'agent', 'updates', 'journal', 'network'])
  .describe('A feature of Steward that requires certain permissions.')
export type FeatureId = z.infer<typeof FeatureId>

export const FeatureCheck = z.object({
  feature: FeatureId,
  state: z.enum(['on', 'off', 'partly']),
  needs: z.array(z.object({ path: z.string(), privilege: z.string(), granted: z.boolean() })),
  commands: z.array(z.string()).describe('The commands that grant the missing permissions; empty if none are missing.'),
})
export type FeatureCheck = z.infer<typeof FeatureCheck>

export const PermissionCheck = z.object({
  identity: z.string().describe("Whose permissions were checked: the token's or the signed-in user's."),
  checkedAt: z.number(),
  separatedWithoutAcl: z
    .boolean()
    .describe('A privilege-separated token without an ACL of its own: PVE then returns empty lists with HTTP 200.'),
  features: z.array(FeatureCheck),
})
export type PermissionCheck = z.infer<typeof PermissionCheck>

export const CreateReadTokenReply = z.object({
  ok: z.boolean(),
  results: z.array(CallResult),
  check: PermissionCheck.nullable(),
})
export type CreateReadTokenReply = z.infer<typeof CreateReadTokenReply>

export const AuditRow = z.object({
  seq: z.int(),
  at: z.number(),
  cluster: z.string().nullable(),
  user: z.string(),
  address: z.string(),
  action: z.string(),
  calls: z.array(
    z.object({
      method: z.string(),
      path: z.string(),
      parameters: z.record(z.string(), z.string()),
      status: z.int().nullable(),
      result: z.string(),
    }),
  ),
  outcome: z.enum(['done', 'failed', 'refused']),
  detail: z.string(),
  hash: z.string(),
})
export type AuditRow = z.infer<typeof AuditRow>

export const AuditLine = AuditRow.extend({
  run: z.object({ id: z.int(), title: TranslatableMessage }).exactOptional(),
}).describe('An entry of the audit log. `run`: the run whose end it records, for as long as that run is kept.')
export type AuditLine = z.infer<typeof AuditLine>

export const AuditCheck = z
  .object({
    rows: z.int(),
    firstBroken: z.int().nullable(),
    last: z.object({ seq: z.int(), hash: z.string() }).nullable(),
  })
  .describe(
    "Whether the audit log's hash chain is intact. `firstBroken`: the first entry that was altered or whose " +
      'predecessor is missing.',
  )
export type AuditCheck = z.infer<typeof AuditCheck>
