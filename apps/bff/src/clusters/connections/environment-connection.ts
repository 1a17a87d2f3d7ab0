import { isDeepStrictEqual } from 'node:util'
import { ConfigError, type Config } from '../../config.ts'
import type { Clock } from '../../runtime/clock.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import type { ClusterRegistry } from '../registry.ts'

/**
 * The connection from environment variables (containers): created or updated at each start, keeping the addresses that
 * were learnt.
 */
export async function connectFromEnvironment(registry: ClusterRegistry, pve: NonNullable<Config['pve']>, clock: Clock) {
  const id = 'cluster'
  const host = pve.url.hostname.replace(/^\[|\]$/g, '')
  const port = Number(pve.url.port || '8006')
  const fingerprint = pve.fingerprint?.toUpperCase() ?? null
  if (fingerprint !== null && !/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/.test(fingerprint))
    throw new ConfigError('STEWARD_PVE_FINGERPRINT must be a SHA-256 fingerprint like AA:BB:… (32 pairs).')
  const endpoint = {
    node: null,
    host,
    port,
    fingerprint,
    from: fingerprint === null ? ('system' as const) : ('person' as const),
  }
  const known = registry.find(id)
  const reading = pve.token === null ? ('sign-in' as const) : ('token' as const)
  if (!known) {
    await registry.add({
      id,
      name: host,
      createdAt: unixSeconds(clock),
      reading,
      token: pve.token,
      madeReader: false,
      endpoints: [endpoint],
    })
    return
  }
  // The variables still describe an installation that a user has replaced since.
  if (pve.token !== null && known.installations.isFormerToken(pve.token)) return
  const held = known.record.endpoints.find((item) => item.host === host && item.port === port)
  const others = known.record.endpoints.filter((item) => item !== held)
  const desired = { reading, token: pve.token, endpoints: [{ ...endpoint, node: held?.node ?? null }, ...others] }
  const { record } = known
  const isStored =
    record.reading === reading && record.token === pve.token && isDeepStrictEqual(held, desired.endpoints[0])
  // Write only if something changed, so that Steward also starts on a full disk.
  if (!isStored || record.endpoints[0] !== held) await registry.change(id, desired)
}
