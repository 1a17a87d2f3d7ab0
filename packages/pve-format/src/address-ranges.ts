import ipaddr from 'ipaddr.js'

export type AddressRange = { family: 4 | 6; first: bigint; last: bigint }

function parseOne(text: string): AddressRange | null {
  const isIpv6 = /^[\da-f.]*:[\da-f:.]+$/i.test(text) && ipaddr.IPv6.isValid(text)
  if (!isIpv6 && !(/^[\d.]+$/.test(text) && ipaddr.IPv4.isValidFourPartDecimal(text))) return null
  const value = ipaddr
    .parse(text)
    .toByteArray()
    .reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return { family: isIpv6 ? 6 : 4, first: value, last: value }
}

/** Parses an address, a network (`10.0.0.0/8`, with any host bits) or a range (`10.0.0.5-10.0.0.9`). */
export function parseAddressRange(text: string): AddressRange | null {
  const [, start = '', end, prefix] = /^([^/-]+)(?:-([^/-]+)|\/(\d{1,3}))?$/.exec(text) ?? []
  const from = parseOne(start)
  if (!from) return null
  if (end !== undefined) {
    const to = parseOne(end)
    return to?.family === from.family && to.last >= from.first ? { ...from, last: to.last } : null
  }
  if (prefix === undefined) return from
  const hostBits = (from.family === 4 ? 32 : 128) - Number(prefix)
  if (hostBits < 0) return null
  const mask = (1n << BigInt(hostBits)) - 1n
  return { family: from.family, first: from.first & ~mask, last: from.first | mask }
}

/** False also if either cannot be parsed. */
export function rangeContains(range: string, address: string): boolean {
  const [outer, inner] = [parseAddressRange(range), parseAddressRange(address)]
  return outer !== null && inner?.family === outer.family && outer.first <= inner.first && inner.last <= outer.last
}

/** An address or network in its shortest spelling, without host bits and without `/32` or `/128`. */
export function canonicalNetwork(text: string): string | null {
  const range = text.includes('-') ? null : parseAddressRange(text)
  if (!range) return null
  const length = range.family === 4 ? 4 : 16
  const bytes = Array.from({ length }, (_, at) => Number((range.first >> BigInt(8 * (length - 1 - at))) & 255n))
  return `${ipaddr.fromByteArray(bytes).toString()}${range.first === range.last ? '' : `/${Number(text.split('/')[1])}`}`
}
