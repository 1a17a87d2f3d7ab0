import ipaddr from 'ipaddr.js'

type Address = ipaddr.IPv4 | ipaddr.IPv6
type Cidr = { address: ipaddr.IPv4; prefix: number }

/** Parses four decimal numbers. ipaddr.js alone would also accept "10.1" and "101", and read "010" as octal. */
export function parseIpv4(text: string | null | undefined): ipaddr.IPv4 | null {
  const decimal = (text ?? '').replaceAll(/\b0{1,2}(?=\d)/g, '')
  return ipaddr.IPv4.isValidFourPartDecimal(decimal) ? ipaddr.IPv4.parse(decimal) : null
}

/** Ignores brackets, a prefix length and a zone. An IPv4-mapped IPv6 address is returned as IPv4. */
function parseAddress(text: string | null | undefined): Address | null {
  const host = /^\[?([^\]/%]*)/.exec((text ?? '').trim())?.[1] ?? ''
  return parseIpv4(host) ?? (ipaddr.IPv6.isValid(host) ? ipaddr.process(host) : null)
}

function prefixOf(cidr: string | null | undefined): number | null {
  const digits = /^[^/]*\/(\d{1,2}|1\d\d)$/.exec(cidr ?? '')?.[1]
  return digits === undefined ? null : Number(digits)
}

/**
 * Normalizes an address for comparisons: "FD00::0A/64", "[fd00::a]" and "fd00::a%eth0" are equal, and so are
 * "::ffff:192.0.2.7" and "192.0.2.7". Returns null if the text is not an address.
 */
export const normalizeAddress = (text: string | null | undefined): string | null =>
  parseAddress(text)?.toNormalizedString() ?? null

/** Parses an IPv4 address with a prefix length, such as "192.0.2.7/24". Returns null for anything else. */
export function parseCidr(text: string | null | undefined): Cidr | null {
  const [address, prefix] = [parseIpv4(text?.split('/')[0]), prefixOf(text)]
  return address === null || prefix === null || prefix > 32 ? null : { address, prefix }
}

export const isInNetwork = (address: ipaddr.IPv4, network: Cidr): boolean =>
  address.match(network.address, network.prefix)

export const isIpAddress = (text: string): boolean => parseAddress(text) !== null

/** For an address, or the name `localhost`. */
export const isLoopback = (host: string): boolean => host === 'localhost' || parseAddress(host)?.range() === 'loopback'

/** Loopback and link-local IPv6 addresses, which every machine has, and which lead to no other network. */
export function isLocalOnly(text: string): boolean {
  const address = parseAddress(text)
  return address?.range() === 'loopback' || (address?.kind() === 'ipv6' && address.range() === 'linkLocal')
}

/** Whether the address is in 10/8, 172.16/12, 192.168/16 or fc00::/7. */
export const isPrivateAddress = (text: string): boolean =>
  ['private', 'uniqueLocal'].includes(parseAddress(text)?.range() ?? '')

/** Networks with a prefix of /31 or /32 have no network or broadcast address (RFC 3021). */
const isReservedIn = (kind: 'network' | 'broadcast', { address, prefix }: Cidr) =>
  prefix < 31 && address.match(ipaddr.IPv4[`${kind}AddressFromCIDR`](`${address.toString()}/${prefix}`), 32)

/** Whether a host can be given this address: false for network, broadcast, multicast and loopback addresses. */
export function isHostAddress(text: string): boolean {
  const address = parseAddress(text)
  if (address === null || ['unspecified', 'loopback', 'multicast'].includes(address.range())) return false
  if (address.kind() === 'ipv4' && address.match(ipaddr.parseCIDR('240.0.0.0/4'))) return false
  const cidr = parseCidr(text)
  return cidr === null || !(isReservedIn('network', cidr) || isReservedIn('broadcast', cidr))
}

/**
 * Whether the host with `cidr` can reach `address` without a gateway, which is always true of link-local IPv6
 * addresses. Returns null if either cannot be parsed.
 */
export function isOnLink(address: string | null | undefined, cidr: string | null | undefined): boolean | null {
  const [own, other, prefix] = [parseAddress(cidr), parseAddress(address), prefixOf(cidr)]
  if (own === null || other === null || prefix === null) return null
  if (own.kind() !== other.kind()) return false
  return (other.kind() === 'ipv6' && other.range() === 'linkLocal') || other.match(own, prefix)
}

/**
 * Adds `steps` to an address: "192.0.2.7/24" plus 3 is "192.0.2.10/24", and "fd00::7/64" plus 3 is "fd00::a/64".
 * Returns null if the result is outside the network, or is its broadcast address.
 */
export function offsetAddress(text: string, steps: number): string | null {
  const cidr = parseCidr(text)
  if (cidr !== null) {
    const next = add(cidr.address, steps)
    if (!(next instanceof ipaddr.IPv4) || !isInNetwork(next, cidr)) return null
    return isReservedIn('broadcast', { ...cidr, address: next }) ? null : `${next.toString()}/${cidr.prefix}`
  }
  if (steps === 0) return text
  if (!ipaddr.IPv6.isValidCIDR(text)) return null
  const [address, prefix] = ipaddr.IPv6.parseCIDR(text)
  const next = add(address, steps)
  return next?.match(address, prefix) ? `${next.toString()}/${prefix}` : null
}

/** ipaddr.js has no addition. Returns null on overflow. */
function add(address: Address, steps: number): Address | null {
  let carry = steps
  const bytes = address
    .toByteArray()
    .toReversed()
    .map((byte) => {
      const sum = byte + carry
      carry = Math.floor(sum / 256)
      return sum - carry * 256
    })
  return carry === 0 ? ipaddr.fromByteArray(bytes.toReversed()) : null
}
