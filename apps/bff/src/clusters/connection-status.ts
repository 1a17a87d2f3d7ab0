import type { CertificateChange, ClusterStatus, Connection, ConnectionState, Realm } from '@steward/contracts'
import type { PveTransport } from '@steward/pve-client'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import type { RequestBudget } from '../pve/readers/scheduler/budget.ts'

type Sources = {
  transport: PveTransport
  pollerStatus: Omit<ClusterStatus, 'freeze' | 'judgement'> | null
  realms: Realm[] | null
  /** The connected cluster that this single node has joined. */
  joined: { cluster: string; name: string } | null
  budget: RequestBudget
  nowMs: number
}

/** A connection as the settings page shows it, without the token's secret. */
export function describeConnection(
  record: StoredConnection,
  { transport, pollerStatus, realms, joined, budget, nowMs }: Sources,
): Connection {
  const health = transport.health()
  return {
    id: record.id,
    name: record.name,
    createdAt: record.createdAt,
    reading: record.reading,
    tokenId: record.token?.split('=')[0] ?? null,
    madeReader: record.madeReader,
    endpoints: record.endpoints.flatMap((endpoint) => {
      if (endpoint.removedAt !== undefined) return []
      const seen = health.find((item) => item.host === endpoint.host && item.port === endpoint.port)
      const answered = seen?.lastAnswerAt ?? null
      const reachable =
        seen === undefined || (answered === null && seen.lastError === null)
          ? null
          : answered !== null && (seen.lastError === null || answered >= seen.lastError.at)
      return {
        node: endpoint.node,
        host: endpoint.host,
        port: endpoint.port,
        fingerprint: endpoint.fingerprint,
        fingerprintFrom: endpoint.from,
        reachable,
        // Hide the last error once the cluster is reachable again.
        lastError: reachable ? null : (seen?.lastError?.reason ?? null),
        roundTripMs: seen?.roundTripMs ?? null,
      }
    }),
    state: connectionState(record, { transport, joined, reading: pollerStatus?.connection ?? null }),
    parts: pollerStatus?.parts ?? [],
    requestsPerMinute: budget.lastMinute(nowMs),
    requestBudget: budget.perMinute,
    realms,
  }
}

/** The state of the connection, from its readings, its addresses and the other connections. */
export function connectionState(
  record: StoredConnection,
  { transport, reading, joined }: Pick<Sources, 'transport' | 'joined'> & { reading: ConnectionState | null },
): ConnectionState {
  if (joined && reading?.state !== 'connected') return { state: 'joined', ...joined }
  const change = changedCertificate(record, transport.health())
  if (reading?.state === 'connected') return change ? { ...reading, changed: change.what } : reading
  if (reading) return reading
  // While nothing is polled, only a sign-in attempt can have revealed a changed certificate.
  if (change) return { state: 'certificate-changed', since: Math.floor(change.atMs / 1000), ...change.what }
  return { state: record.reading === 'sign-in' ? 'waiting-for-sign-in' : 'connecting' }
}

function changedCertificate(
  record: StoredConnection,
  health: ReturnType<PveTransport['health']>,
): { what: CertificateChange; atMs: number } | null {
  for (const { name, host, port, lastError, lastAnswerAt } of health) {
    const isOver = lastError === null || (lastAnswerAt !== null && lastAnswerAt >= lastError.at)
    if (isOver || lastError.kind !== 'certificate-changed') continue
    const pinned = record.endpoints.find((endpoint) => endpoint.host === host && endpoint.port === port)?.fingerprint
    return { what: { endpoint: name, seen: lastError.seenFingerprint ?? '', pinned: pinned ?? '' }, atMs: lastError.at }
  }
  return null
}
