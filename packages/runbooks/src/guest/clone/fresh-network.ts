import { parseProperty, normalizeAddress, withOption, type ConfigValues } from '@steward/pve-format'

/**
 * Replaces the source's static addresses in a clone, because they would exist twice: each card uses DHCP instead.
 * Automatic settings are kept. PVE gives a container's card a new MAC address.
 */
export function replaceStaticWithDhcp(config: ConfigValues): Record<string, string> {
  const isContainer = 'rootfs' in config
  const cards = Object.entries(config).filter(([key]) => (isContainer ? /^net\d+$/ : /^ipconfig\d+$/).test(key))
  return Object.fromEntries(
    cards.flatMap(([key, line]) => {
      const { ip, ip6 } = parseProperty(line).options
      const [v4, v6] = [normalizeAddress(ip) !== null, normalizeAddress(ip6) !== null]
      if (!v4 && !v6) return []
      let next = isContainer ? withOption(line, 'hwaddr', null) : line
      if (v4) next = withOption(withOption(next, 'gw', null), 'ip', 'dhcp')
      // Most networks have no DHCPv6, and their routers announce the prefix.
      if (v6) next = withOption(withOption(next, 'gw6', null), 'ip6', 'auto')
      return [[key, next]]
    }),
  )
}

type Way = { address: string; gateway: string | undefined }

/**
 * The first card gets these addresses, one for each family; static addresses of other cards are replaced by DHCP. An
 * automatic IPv6 setting is kept next to a new IPv4 address.
 */
export function withAddresses(config: ConfigValues, ways: readonly Way[]): Record<string, string> {
  const others = replaceStaticWithDhcp(config)
  const isContainer = 'rootfs' in config
  const before = others[isContainer ? 'net0' : 'ipconfig0'] ?? config[isContainer ? 'net0' : 'ipconfig0'] ?? ''
  const onlyV6 = ways.every(({ address }) => address.includes(':'))
  const card = isContainer ? withOption(before, 'hwaddr', null) : onlyV6 ? withOption(before, 'ip', null) : before
  return { ...others, [isContainer ? 'net0' : 'ipconfig0']: ways.reduce(withWay, card) }
}

function withWay(line: string, { address, gateway }: Way): string {
  const family = address.includes(':') ? '6' : ''
  return withOption(withOption(line, `ip${family}`, address), `gw${family}`, gateway ?? null)
}

/** The first card gets its IPv6 address from the router's announcements (SLAAC). */
export const withSlaac = (config: ConfigValues): Record<string, string> => withOptions(config, 0, { ip6: 'auto' })

/** The second card has no gateway: a guest can only have one default route. */
export const withSecondAddress = (config: ConfigValues, address: string): Record<string, string> =>
  withOptions(config, 1, { [address.includes(':') ? 'ip6' : 'ip']: address })

function withOptions(config: ConfigValues, card: number, options: Record<string, string>): Record<string, string> {
  const key = 'rootfs' in config ? `net${card}` : `ipconfig${card}`
  const line = 'rootfs' in config ? withOption(config[key] ?? '', 'hwaddr', null) : (config[key] ?? '')
  return { [key]: Object.entries(options).reduce((now, [name, value]) => withOption(now, name, value), line) }
}
