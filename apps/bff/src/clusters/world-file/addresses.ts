import { randomInt } from 'node:crypto'
import { parseIpv4, normalizeAddress } from '@steward/pve-format'

/**
 * Replaces addresses so that their relations remain: hosts that shared a network still do, for any length from /16 on,
 * and duplicates remain duplicates. Gateways and the like keep their last number.
 */
export type AddressAnonymizer = {
  /** Accepts an address with or without a network length. Returns null if the text is not an address. */
  address(old: string): string | null
  mac(old: string): string
  uuid(old: string): string
}

/** These addresses have the same meaning in every network. */
const isCommon = (text: string) => /^(0|127|169\.254|22[4-9]|23\d|24\d|25[0-5])\./.test(text) || text === '::'

export function createAddressAnonymizer(raw: string): AddressAnonymizer {
  const lower = raw.toLowerCase()
  const usedBlocks = new Set([...lower.matchAll(/\b10\.(\d{1,3})\./g)].map(([, block]) => Number(block)))
  const blocks = new Map<string, { block: number; mask: number }>()
  const prefixes = new Map<string, string>()
  const hosts = new Map<string, string>()
  const macs = new Map<string, string>()
  const uuids = new Map<string, string>()

  const taken = new Set(
    lower.match(/([\da-f]{2}:){5}[\da-f]{2}|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|2001:db8:[\da-f]*:/g),
  )
  /** Takes the next number that does not occur in the original data. */
  function next(map: ReadonlyMap<string, unknown>, print: (count: number) => string): string {
    let count = map.size + 1
    while (taken.has(print(count).toLowerCase())) count += 1
    const made = print(count)
    taken.add(made.toLowerCase())
    return made
  }
  function blockOf(high: string) {
    const known = blocks.get(high)
    if (known) return known
    const free = Array.from({ length: 255 }, (_, at) => at + 1).find((block) => !usedBlocks.has(block))
    // Beyond 250 networks of that size, the rest share one.
    const made = { block: free ?? 0, mask: randomInt(256) }
    usedBlocks.add(made.block)
    blocks.set(high, made)
    return made
  }
  function ipv4(old: string): string {
    const [first = '', second = '', third = '', last = ''] = old.split('.')
    const { block, mask } = blockOf(`${first}.${second}`)
    return `10.${block}.${Number(third) ^ mask}.${last}`
  }
  function ipv6(plain: string): string {
    const groups = plain.split(':')
    const [site, host] = [groups.slice(0, 3).join(':'), groups.slice(4).join(':')]
    const isLocal = plain.startsWith('fe80:')
    const prefix = prefixes.getOrInsertComputed(site, () =>
      next(prefixes, (count) => `2001:db8:${count.toString(16)}:`),
    )
    // Long host parts mostly contain the network card's address.
    const short = /^0:0:0:[0-9a-f]{1,2}$/.test(host) ? host : `0:0:0:${(hosts.size + 0x100).toString(16)}`
    const end = hosts.getOrInsertComputed(host, () => short)
    return isLocal ? `fe80::${end.split(':').at(-1)}` : `${prefix}${groups[3]}:${end}`
  }
  return {
    address(old) {
      const [host = '', length] = old.split('/')
      const plain = normalizeAddress(host)
      if (plain === null || /[^\d]/.test(length ?? '')) return null
      const made = isCommon(plain) ? plain : parseIpv4(plain) === null ? ipv6(plain) : ipv4(plain)
      return length === undefined ? made : `${made}/${length}`
    },
    mac(old) {
      const key = old.toLowerCase()
      const made =
        macs.get(key) ??
        next(
          macs,
          (count) =>
            `BC:24:11:${count
              .toString(16)
              .toUpperCase()
              .padStart(6, '0')
              .replace(/..(?=.)/g, '$&:')}`,
        )
      macs.set(key, made)
      return made
    },
    uuid(old) {
      const made =
        uuids.get(old) ?? next(uuids, (count) => `00000000-0000-4000-8000-${String(count).padStart(12, '0')}`)
      uuids.set(old, made)
      return made
    },
  }
}
