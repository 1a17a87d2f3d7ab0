import { BlockList, isIP } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'

/** Names with these endings cannot be registered on the internet (RFC 6761, 6762, 8375; ICANN: .internal). */
export const privateDomains = ['localhost', 'local', 'internal', 'home.arpa', 'lan', 'home']
/** Private address ranges, including those of Tailscale and similar networks. */
const homeRanges = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '::1/128',
  'fc00::/7',
]

const isHostName = (name: string) => /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/.test(name)

/** Normalizes a host name or IP address for use in a certificate. Returns null if it is neither. */
export function toCertificateName(host: string): string | null {
  const name = host.toLowerCase().replace(/^\[|\]$|%.*$|\.$/g, '')
  return isIP(name) !== 0 || isHostName(name) ? name : null
}

/** Lists this machine's host names and IP addresses, plus the configured names in `given`. */
export function listOwnHostNames(given: readonly string[]): string[] {
  const host = hostname().toLowerCase()
  const addresses = Object.values(networkInterfaces())
    .flatMap((list) => list ?? [])
    .map(({ address }) => address)
    // Browsers do not open link-local addresses, and public IPv6 addresses change every day.
    .filter((address) => (isIP(address) === 4 ? !address.startsWith('169.254.') : permitsName(homeRanges, address)))
  const names = [host, ...(host.includes('.') ? [] : [`${host}.local`]), 'localhost', ...given, ...addresses]
  return [...new Set(names.flatMap((name) => toCertificateName(name) ?? []))]
}

/** The names that a new root may sign: those of private networks, and this server's other names. */
export function nameConstraintsFor(names: readonly string[]): string[] {
  const more = names.filter((name) => !permitsName([...privateDomains, ...homeRanges], name))
  const asRange = (name: string) => (isIP(name) === 4 ? `${name}/32` : isIP(name) === 6 ? `${name}/128` : name)
  return [...privateDomains, ...homeRanges, ...more.map(asRange)]
}

/** Whether the name constraints allow a name. As in browsers, a domain covers itself and all its subdomains. */
export function permitsName(permitted: readonly string[], name: string): boolean {
  const kind = isIP(name)
  if (kind === 0) return permitted.some((suffix) => name === suffix || name.endsWith(`.${suffix}`))
  const ranges = permitted.filter((suffix) => suffix.includes('/'))
  return rangesOf(ranges).check(name, kind === 4 ? 'ipv4' : 'ipv6')
}

function rangesOf(ranges: readonly string[]): BlockList {
  const list = new BlockList()
  for (const range of ranges) {
    const [address = '', bits] = range.split('/')
    list.addSubnet(address, Number(bits), isIP(address) === 4 ? 'ipv4' : 'ipv6')
  }
  return list
}
