import { probeCertificate } from '@steward/pve-client'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { certificateAuthorityId } from '../installations/marks.ts'

export const endpointOf = ({ record }: Cluster, { node, marks }: NodeInstallation): StoredEndpoint | undefined =>
  record.endpoints.find(
    (endpoint) =>
      endpoint.removedAt === undefined && (endpoint.node === node || (endpoint.node === null && !marks.isMember)),
  )

/** Only looks at the certificate: nothing is sent to a server that nobody has confirmed. null if it does not answer. */
export async function probeInstallation(
  { host, port }: StoredEndpoint,
  { marks }: NodeInstallation,
): Promise<{ fingerprint: string; isAnother: boolean } | null> {
  const seen = await probeCertificate({ host, port, isAllowedAddress }).catch(() => null)
  if (!seen) return null
  const authority = certificateAuthorityId(seen.issuer)
  return {
    fingerprint: seen.fingerprint,
    isAnother: authority !== null && marks.authority !== null && authority !== marks.authority,
  }
}

const lookAgainMs = 60_000

/** Notes that a lost node's address shows a certificate from another installation of PVE. */
export function createSightings(clock: Clock): (cluster: Cluster) => Promise<void> {
  const lookedAtMs = new WeakMap<NodeInstallation, number>()
  return async (cluster) => {
    const refused = cluster.transport.health().filter(({ lastError }) => lastError?.kind.startsWith('certificate-'))
    // A node that was removed from the cluster is no longer waited for.
    for (const known of cluster.installations.all())
      if (known.sightedAt !== null && !endpointOf(cluster, known))
        await cluster.installations.update(known.node, { sightedAt: null })
    if (refused.length === 0) return
    const { state } = cluster.connection().state
    for (const known of cluster.installations.all()) {
      const endpoint = endpointOf(cluster, known)
      const isLost = known.marks.isMember
        ? cluster.sharedPoller()?.clusterState().nodes.get(known.node)?.state === 'offline'
        : state === 'certificate-changed'
      const isDue = known.sightedAt === null && clock.monotonic() - (lookedAtMs.get(known) ?? 0) >= lookAgainMs
      if (
        !isLost ||
        !isDue ||
        !endpoint ||
        !refused.some(({ host, port }) => host === endpoint.host && port === endpoint.port)
      )
        continue
      lookedAtMs.set(known, clock.monotonic())
      const seen = await probeInstallation(endpoint, known)
      // A user may have connected it meanwhile.
      if (seen?.isAnother && cluster.installations.of(known.node)?.id === known.id)
        await cluster.installations.update(known.node, { sightedAt: unixSeconds(clock) })
    }
  }
}
