import type { Session } from '@steward/contracts'

/**
 * A session's access level: 0 none, 1 the last known data, 2 everything that the user may do, in this cluster if one is
 * named.
 */
export function sessionAccessLevel(session: Session | null, cluster: string | undefined): number {
  if (!session) return 0
  return session.mode === 'signed-in' && (cluster === undefined || session.clusters.includes(cluster)) ? 2 : 1
}
