import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { privateDomains } from '../certificate/names.ts'

/**
 * Returns a check of whether a host name belongs to this server. With DNS rebinding, another site can point its own
 * name here and become same-origin, but it cannot do so with an IP address, a local name, or a name in the certificate.
 */
export function createOwnHostCheck(
  names: readonly string[],
  isCertified: (host: string) => boolean,
): (host: string) => boolean {
  const set = new Set([...names, hostname()].map((name) => name.toLowerCase()))
  return (host) => {
    const name = host
      .toLowerCase()
      .replace(/:\d+$/, '')
      .replace(/^\[|\]$/g, '')
      .replace(/\.$/, '')
    return (
      isIP(name) !== 0 ||
      !name.includes('.') ||
      set.has(name) ||
      privateDomains.some((domain) => name.endsWith(`.${domain}`)) ||
      isCertified(name)
    )
  }
}
