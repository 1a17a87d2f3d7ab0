import { isIP } from 'node:net'
import type { ProbedCertificate } from '@steward/pve-client'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'

type Probe = (endpoint: StoredEndpoint) => Promise<Pick<ProbedCertificate, 'fingerprint' | 'trustedBySystem'>>

/**
 * The new fingerprints of addresses that now show another certificate which the system trusts for their name, as after
 * each renewal by ACME. Its owner controls the name. A bare IP address proves nothing of that kind.
 */
export async function renewedCertificates(
  endpoints: readonly StoredEndpoint[],
  probe: Probe,
): Promise<Map<StoredEndpoint, string>> {
  const pinned = endpoints.filter(
    ({ host, fingerprint, removedAt }) => fingerprint !== null && removedAt === undefined && isIP(host) === 0,
  )
  const renewed = await Promise.all(
    pinned.map(async (endpoint): Promise<[StoredEndpoint, string][]> => {
      const seen = await probe(endpoint).catch(() => null)
      return seen?.trustedBySystem && seen.fingerprint !== endpoint.fingerprint ? [[endpoint, seen.fingerprint]] : []
    }),
  )
  return new Map(renewed.flat())
}
