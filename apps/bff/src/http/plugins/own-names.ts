import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { homeDomains } from '../certificate/names.ts'

/**
 * Whether a name belongs to this server. A foreign page can make its own name lead here (DNS rebinding) and would then
 * have the same origin, but it cannot take an address, a local name, or a name in the certificate.
 */
export function ownNames(names: readonly string[], isCertified: (host: string) => boolean): (host: string) => boolean {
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
      homeDomains.some((domain) => name.endsWith(`.${domain}`)) ||
      isCertified(name)
    )
  }
}
