import { isPrivateAddress } from '@steward/pve-format'
import type { ServerAddress } from '@steward/runbooks'
import type { Config } from '../config.ts'
import { resolveHost } from './local-network.ts'

/** A container engine hides Steward behind its host, whose address and published port are in the URL that users open. */
export async function findServerAddress(
  { port, trustedProxy, sourceAddress }: Pick<Config, 'port' | 'trustedProxy' | 'sourceAddress'>,
  isInContainer: boolean,
  ownUrl: string | null,
): Promise<ServerAddress> {
  const configured = { port, proxies: trustedProxy, sourceAddress, isInContainer }
  const url = isInContainer && trustedProxy.length === 0 ? URL.parse(ownUrl ?? '') : null
  const host = url && (await resolveHost(url.hostname))
  if (!url || !host || !isPrivateAddress(host)) return configured
  return { ...configured, port: Number(url.port || 443), sourceAddress: sourceAddress ?? host }
}
