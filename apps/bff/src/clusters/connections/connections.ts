import { probeCertificate } from '@steward/pve-client'
import { unixSeconds } from '../../runtime/clock.ts'
import type { Cluster } from '../cluster.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'
import { createAddressService } from './cluster-addresses.ts'
import { learnEndpoints } from './learn-endpoints.ts'
import { createReadingAccountService } from './reading-account-service.ts'
import { renewedCertificates } from './renewed-certificates.ts'
import type { ConnectionDeps, ConnectionService, ConnectionAuditor } from './service.ts'

export function createConnectionService(deps: ConnectionDeps): ConnectionService {
  const { registry, audit, clock } = deps
  const note: ConnectionAuditor = (entry, { user, address }) =>
    audit.append({ at: unixSeconds(clock), user, address, calls: [], ...entry })

  async function learnNodes(cluster: Cluster): Promise<void> {
    const reader = cluster.reader()
    const { record } = cluster
    const learned = reader && (await learnEndpoints(record, reader, unixSeconds(clock)))
    // Settings that a user has changed meanwhile must not be lost.
    if (record !== cluster.record) return learnNodes(cluster)
    if (learned) await registry.change(cluster.record.id, learned)
  }

  async function acceptRenewed(cluster: Cluster): Promise<void> {
    const { record } = cluster
    const renewed = await renewedCertificates(record.endpoints, ({ host, port }) =>
      probeCertificate({ host, port, isAllowedAddress }),
    )
    if (record !== cluster.record) return acceptRenewed(cluster)
    if (renewed.size === 0) return
    const endpoints = record.endpoints.map((endpoint) => ({
      ...endpoint,
      fingerprint: renewed.get(endpoint) ?? endpoint.fingerprint,
    }))
    await registry.change(record.id, { endpoints })
    for (const [{ host, port }, fingerprint] of renewed) {
      const detail = `${host}:${port} ${fingerprint}`
      await note(
        { cluster: record.id, action: 'certificate-confirmed', outcome: 'done', detail },
        { user: 'Steward', address: 'localhost' },
      )
    }
  }

  return {
    ...createAddressService(deps, note),
    ...createReadingAccountService(deps, note, learnNodes),
    learnNodes,
    acceptRenewed,
  }
}
