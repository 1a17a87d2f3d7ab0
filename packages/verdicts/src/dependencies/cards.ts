import {
  isPveTrue,
  normalizeAddress,
  parseDisks,
  parseNetworks,
  parseProperty,
  type ConfigValues,
  type GuestNetworkCard,
} from '@steward/pve-format'
import { memoizeByObject } from '../memoize.ts'

/** `unmanaged`: the guest's own system decides. */
export type IpSettings = {
  family: 4 | 6
  method: 'static' | 'automatic' | 'none' | 'unmanaged'
  cidr: string | null
  gateway: string | null
}

/** A network card with the addresses that PVE gives it: to a container directly, to a VM by cloud-init. */
export type Card = GuestNetworkCard & {
  tag: number | null
  isDisconnected: boolean
  /** The setting that holds the addresses: `net0` or `ipconfig0`. */
  addressKey: string
  ip: readonly [IpSettings, IpSettings]
}

const isContainer = (config: ConfigValues): boolean =>
  'rootfs' in config || parseNetworks(config).some(({ options }) => 'name' in options)

/** Whether PVE writes the guest's addresses and DNS servers. */
export const hasManagedNetwork = (config: ConfigValues): boolean =>
  isContainer(config)
    ? config['ostype'] !== 'unmanaged'
    : parseDisks(config).some(({ role }) => role === 'cloudinit') && !config['cicustom']?.includes('network=')

function ipSettingsOf(family: 4 | 6, options: ConfigValues | null): IpSettings {
  const [text, gateway = null] =
    family === 4 ? [options?.['ip'], options?.['gw']] : [options?.['ip6'], options?.['gw6']]
  if (text?.includes('/') && normalizeAddress(text)) return { family, method: 'static', cidr: text, gateway }
  const isAutomatic = text === 'dhcp' || text === 'auto'
  return { family, method: isAutomatic ? 'automatic' : !options || text ? 'unmanaged' : 'none', cidr: null, gateway }
}

function parseCards(config: ConfigValues): Card[] {
  const [isManaged, prefix] = [hasManagedNetwork(config), isContainer(config) ? 'net' : 'ipconfig']
  return parseNetworks(config).map((card) => {
    const addressKey = `${prefix}${card.key.slice(3)}`
    const line = isManaged ? config[addressKey] : undefined
    const options = line === undefined ? null : parseProperty(line).options
    return {
      ...card,
      tag: Number(card.options['tag']) || null,
      isDisconnected: isPveTrue(card.options['link_down']),
      addressKey,
      ip: [ipSettingsOf(4, options), ipSettingsOf(6, options)],
    }
  })
}

const cardsOf = memoizeByObject(parseCards)

export const addressedCardsOf = (config: ConfigValues | null): readonly Card[] => (config ? cardsOf(config) : [])

/** The card through which a guest most likely reaches other networks. */
export const mainCardOf = (cards: readonly Card[]): Card | undefined =>
  cards.find(({ ip }) => ip.some(({ gateway }) => gateway !== null)) ??
  cards.find(({ ip, isDisconnected }) => !isDisconnected && ip.some(({ method }) => method === 'automatic')) ??
  cards.find(({ isDisconnected }) => !isDisconnected) ??
  cards[0]

export type Segment = Pick<Card, 'bridge' | 'tag'>

export const isSameSegment = (a: Segment, b: Segment): boolean => a.bridge === b.bridge && (a.tag ?? 1) === (b.tag ?? 1)

export const isSameAddress = (a: string | null, b: string | null): boolean =>
  normalizeAddress(a) !== null && normalizeAddress(a) === normalizeAddress(b)
