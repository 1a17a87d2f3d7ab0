import { isIP } from 'node:net'
import type { TrustProof } from '@steward/contracts'
import { probeCertificate, PveError, signIn, type PveApi, type TicketAuth } from '@steward/pve-client'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../cluster.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'

/**
 * Proof that an address belongs to this cluster. Passwords are sent to the addresses in a cluster's settings, so
 * permission to change those must not be enough to send passwords elsewhere. Either the cluster itself knows the
 * certificate, or root@pam signs in at an address that is already trusted, or the user enters the code from Steward's
 * own log.
 */
export type TrustedEndpoint = {
  endpoint: StoredEndpoint
  /** Whether a user, not the cluster, vouched for the address. All users are then signed out and notified. */
  isUserConfirmed: boolean
}

type RequestOptions = { host: string; port: number; node: string | null }
type Deps = {
  cluster: Cluster
  proof: TrustProof | undefined
  /** Accepts the code from the terminal; throws if it is wrong. */
  useCode: (code: string) => void
}

export async function trustAddress(request: RequestOptions, deps: Deps): Promise<TrustedEndpoint> {
  const { cluster } = deps
  const known = await knownCertificates(cluster)
  const ofNode = [...known].find(([, node]) => node !== null && node === request.node)
  // Pinned to the node's own certificate, the address either is that node or does not work.
  if (ofNode) return { endpoint: { ...request, fingerprint: ofNode[0], from: 'cluster' }, isUserConfirmed: false }
  const seen = await probeCertificate({ host: request.host, port: request.port, isAllowedAddress })
  if (known.has(seen.fingerprint)) {
    const node = known.get(seen.fingerprint) ?? request.node
    return { endpoint: { ...request, node, fingerprint: seen.fingerprint, from: 'cluster' }, isUserConfirmed: false }
  }
  await demandProof(deps)
  return { endpoint: { ...request, fingerprint: seen.fingerprint, from: 'person' }, isUserConfirmed: true }
}

/** Whether this new certificate of a known address may replace the old one. */
export async function trustCertificate(
  held: StoredEndpoint,
  fingerprint: string,
  deps: Deps & { isTerminal: boolean; rootTicket: TicketAuth | null },
): Promise<TrustedEndpoint> {
  const endpoint = { ...held, fingerprint, from: 'person' as const }
  if (deps.isTerminal) return { endpoint, isUserConfirmed: true }
  if ((await knownCertificates(deps.cluster)).has(fingerprint)) return { endpoint, isUserConfirmed: false }
  // If the system trusts the certificate for this name, the requesting user cannot have hijacked the name.
  if (isIP(held.host) === 0) {
    const seen = await probeCertificate({ host: held.host, port: held.port, isAllowedAddress }).catch(() => null)
    if (seen?.trustedBySystem && seen.fingerprint === fingerprint) return { endpoint, isUserConfirmed: false }
  }
  if (deps.proof !== undefined || !(await isRoot(deps.cluster, deps.rootTicket))) await demandProof(deps)
  return { endpoint, isUserConfirmed: true }
}

/**
 * A user who is signed in as root@pam has proven that at a trusted address. PVE is asked again if a trusted address
 * still answers.
 */
async function isRoot(cluster: Cluster, ticket: TicketAuth | null): Promise<boolean> {
  if (!ticket) return false
  try {
    await cluster.api(ticket).call('version', {}, { answerMs: 6000 })
    return true
  } catch (error) {
    return !(error instanceof PveError && error.kind === 'unauthorized')
  }
}

/** The nodes of known fingerprints: the trusted ones, and those that the cluster reports over a trusted connection. */
async function knownCertificates(cluster: Cluster): Promise<Map<string, string | null>> {
  const known = new Map(
    cluster.record.endpoints.flatMap(({ fingerprint, node }) => (fingerprint ? [[fingerprint, node] as const] : [])),
  )
  const nodes = await cluster
    .reader()
    ?.call('nodes', {}, { answerMs: 6000 })
    .catch(() => null)
  for (const row of nodes?.data ?? []) if (row.ssl_fingerprint) known.set(row.ssl_fingerprint, row.node)
  return known
}

async function demandProof({ cluster, proof, useCode }: Deps) {
  if (!proof)
    throw new AppError(
      'proof-needed',
      'The cluster does not know this certificate. Sign in as root@pam at the old address, or enter the code from Steward’s log.',
    )
  if ('code' in proof) return useCode(proof.code)
  await signInAsRoot(cluster, proof)
}

/** A new sign-in as root@pam at an address that is already trusted. */
async function signInAsRoot(
  cluster: Cluster,
  { password, otp }: { password: string; otp?: string | undefined },
): Promise<PveApi> {
  const result = await signIn(cluster.transport, { username: 'root', realm: 'pam', password, ...(otp ? { otp } : {}) })
  if (result.kind === 'tfa')
    throw new AppError(
      'second-factor-refused',
      'This account has a second factor: enter the current six digits or a recovery key too.',
      { reason: { key: 'second-factor-needed' } },
    )
  return cluster.api(result.auth)
}
