import { probeCertificate, PveError, type PveApi } from '@steward/pve-client'
import { certificateAuthorityId } from '../../../rebuild/installations/marks.ts'
import { isAllowedAddress } from '../../../runtime/allowed-addresses.ts'

export type Address = { host: string; port: number }

/**
 * Whether the server at a lost node's address is another installation. A changed certificate alone does not show that:
 * the old node may have renewed it, and may still be running its guests. `member`: a node that is online.
 */
export async function isReinstalled(api: PveApi, address: Address, member: string): Promise<boolean> {
  try {
    const [seen, { data }] = await Promise.all([
      probeCertificate({ host: address.host, port: address.port, isAllowedAddress }),
      api.call('nodeCertificates', { node: member }),
    ])
    const own = certificateAuthorityId(data.find(({ filename }) => filename === 'pve-root-ca.pem')?.subject ?? '')
    const other = certificateAuthorityId(seen.issuer)
    return own !== null && other !== null && own !== other
  } catch (error) {
    if (error instanceof PveError && error.kind !== 'unauthorized') return false
    throw error
  }
}
