import type { CallResult, Connection, PermissionCheck, PlannedCall, ProbeReply, TrustProof } from '@steward/contracts'
import type { PveAuth, TicketAuth } from '@steward/pve-client'
import type { AuditEntry, AuditLog } from '../../data/store/tables/audit.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../cluster.ts'
import type { ClusterRegistry } from '../registry.ts'
import type { ClusterSignIn } from '../user-access.ts'
import type { HeldTokensOf } from '../../tokens/own-tokens.ts'

/**
 * The user who asks for a change, for the audit log. `rootTicket`: set if they are signed in to this cluster as
 * root@pam.
 */
export type Requester = { user: string; address: string; isTerminal?: boolean; rootTicket?: TicketAuth }
export type Credentials = { username: string; realm: string; password: string; otp?: string | undefined }

export type AddressService = {
  probe(address: string, joins?: boolean): Promise<ProbeReply>
  create(
    input: { host: string; port: number; trust: string; name?: string | undefined },
    actor: Requester,
  ): Promise<Connection>
  update(
    id: string,
    change: {
      name?: string | undefined
      endpoints?: { node: string | null; host: string; port: number }[] | undefined
      proof?: TrustProof | undefined
    },
    actor: Requester,
  ): Promise<Connection>
  repin(
    id: string,
    endpoint: { host: string; port: number; fingerprint: string; proof?: TrustProof | undefined },
    actor: Requester,
  ): Promise<Connection>
  /** Merges a node that has joined this cluster: adds its address here, and removes its standalone connection. */
  takeIn(id: string, joined: { node: string; host: string; port: number }, actor: Requester): Promise<void>
  /** Follows a node to its new address. Its certificate stays pinned, so no other machine can answer there. */
  moveHost(id: string, hosts: { from: string; to: string }, actor: Requester): Promise<void>
}

export type ReadingAccountService = {
  readWithSignIn(id: string, actor: Requester): Promise<Connection>
  planReader(id: string): PlannedCall[]
  /** `holder`: the administrator's sign-in, from which a session can be opened. It must not reach the browser. */
  makeReader(
    id: string,
    credentials: Credentials,
    actor: Requester,
  ): Promise<{ ok: boolean; results: CallResult[]; check: PermissionCheck | null; holder: ClusterSignIn }>
  pasteToken(id: string, token: string, actor: Requester): Promise<PermissionCheck>
  checkReader(id: string): Promise<PermissionCheck>
  checkIdentity(cluster: Cluster, identity: string, auth: PveAuth): Promise<PermissionCheck>
  planRemoval(id: string, removeReader: boolean): Promise<PlannedCall[]>
  remove(
    id: string,
    choices: { removeReader: boolean; leavesTokens?: boolean },
    by: { actor: Requester; auth: PveAuth | null },
  ): Promise<{ ok: boolean; results: CallResult[] }>
}

export type ConnectionService = AddressService &
  ReadingAccountService & {
    /** Learns the other nodes' addresses and certificates from the cluster itself, over the pinned connection. */
    learnNodes(cluster: Cluster): Promise<void>
    /** Pins new certificates that the system trusts for the names of their addresses. */
    acceptRenewed(cluster: Cluster): Promise<void>
  }

export type ConnectionDeps = {
  registry: ClusterRegistry
  audit: AuditLog
  clock: Clock
  /** Accepts the code from Steward's log; throws if it is wrong. */
  useCode: (code: string) => void
  /** The calls that remove the tokens of a cluster's schedules. */
  heldTokensOf: HeldTokensOf
  /** Called when a cluster was removed. */
  onRemoved(id: string): Promise<void>
  /** Called when a user has changed the connection to an address that the cluster itself did not confirm. */
  onMoved(id: string): Promise<void>
}

/** Writes to the audit log in the name of the user who made the request. */
export type ConnectionAuditor = (
  entry: Pick<AuditEntry, 'cluster' | 'action' | 'outcome' | 'detail'> & { calls?: AuditEntry['calls'] },
  actor: Requester,
) => Promise<void>
