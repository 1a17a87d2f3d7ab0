import type { ConnectionState, SectionStatus } from './cluster.ts'
import type { Said } from './replies/runs.ts'
import type { ReadingMode, Realm } from './session.ts'

/** The data that a person needs to decide whether to trust a node's certificate. Dates are Unix seconds. */
export type CertificateDetails = {
  subject: string
  issuer: string
  validFrom: number
  validTo: number
  /** SHA-256, "AA:BB:…". */
  fingerprint: string
  altNames: string[]
  selfSigned: boolean
  /** The system's own certificate store trusts it for this name. */
  trusted: boolean
}

export type ProbeReply = {
  host: string
  port: number
  certificate: CertificateDetails
  /** The command that shows the same fingerprint on the node. */
  compareCommand: string
  /** Name of a connection for which this certificate was already compared. */
  known: string | null
}

/** Proves that a person may redirect a cluster's connection. */
export type TrustProof = { password: string; otp?: string | undefined } | { code: string }

export type ConnectionEndpoint = {
  node: string | null
  host: string
  port: number
  fingerprint: string | null
  /**
   * The source of the fingerprint: a person confirmed it, or the cluster itself reported it over a pinned connection.
   */
  fingerprintFrom: 'person' | 'cluster' | 'system'
  reachable: boolean | null
  lastError: string | null
  roundTripMs: number | null
}

export type Connection = {
  id: string
  name: string
  createdAt: number
  reading: ReadingMode | null
  /** The API token that Steward reads with, without its secret, e.g. "steward@pve!reading". */
  tokenId: string | null
  /** Steward created user, role and token itself and can remove them again. */
  madeReader: boolean
  endpoints: ConnectionEndpoint[]
  state: ConnectionState
  parts: SectionStatus[]
  requestsPerMinute: number
  requestBudget: number
  realms: Realm[] | null
}

/** One PVE call that Steward will make or has made, readable before it is sent. */
export type PlannedCall = {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  path: string
  parameters: Record<string, string>
  /** The equivalent command for a node's shell. */
  command: string
  purpose:
    | 'create-role'
    | 'create-power-role'
    | 'create-user'
    | 'grant-user'
    | 'create-token'
    | 'grant-token'
    | 'grant-guest'
    | 'remove-token'
    | 'remove-user'
    | 'remove-role'
}

export type CallResult = {
  call: PlannedCall
  outcome: 'done' | 'already-there' | 'failed' | 'not-tried'
  message: string | null
}

export type MakeReaderReply = { ok: boolean; results: CallResult[]; check: PermissionCheck | null }

/** A part of Steward that requires certain permissions; the web app has a text `features:<id>` for each. */
export type FeatureId =
  | 'guests'
  | 'nodes'
  | 'storages'
  | 'cluster'
  | 'tasks'
  | 'pools'
  | 'agent'
  | 'updates'
  | 'journal'
  | 'network'

export type FeatureCheck = {
  feature: FeatureId
  state: 'on' | 'off' | 'partly'
  needs: { path: string; privilege: string; granted: boolean }[]
  /** The exact commands that enable it; empty if it is enabled. */
  commands: string[]
}

export type PermissionCheck = {
  /** Whose permissions were checked: the token, or the signed-in person. */
  identity: string
  checkedAt: number
  /** A privilege-separated token without an ACL of its own: PVE then returns empty lists with HTTP 200. */
  separatedWithoutAcl: boolean
  features: FeatureCheck[]
}

export type AuditRow = {
  seq: number
  at: number
  cluster: string | null
  user: string
  address: string
  action: string
  calls: { method: string; path: string; parameters: Record<string, string>; status: number | null; result: string }[]
  outcome: 'done' | 'failed' | 'refused'
  detail: string
  hash: string
}
/** `run`: the change whose end this row records, as long as that change is kept. */
export type AuditLine = AuditRow & { run?: { id: number; title: Said } }

/**
 * Whether the chain of hashes is intact. `firstBroken`: the first row that was changed, or whose predecessor is
 * missing.
 */
export type AuditCheck = { rows: number; firstBroken: number | null; last: { seq: number; hash: string } | null }
