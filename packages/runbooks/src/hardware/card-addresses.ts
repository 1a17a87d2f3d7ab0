import { parseNetwork, plainAddress } from '@steward/pve-format'
import { address, choice, type About } from '../form/fields.ts'
import { chosen } from '../form/suggest.ts'
import { say } from '../say.ts'
import { isContainer, type NewLines } from '../settings/lines.ts'

/** The current settings of the card in the form; null for a new one. */
export function cardIn(about: About) {
  const key = chosen(about, 'nic')
  const line = about.config?.[key]
  return line === undefined ? null : parseNetwork(key, line)
}

type Version = 4 | 6
const keysOf = (version: Version) => (version === 4 ? { ip: 'ip', gateway: 'gw' } : { ip: 'ip6', gateway: 'gw6' })

function modeIn(about: About, version: Version): string {
  const card = cardIn(about)
  if (card === null) return version === 4 ? 'dhcp' : 'none'
  const ip = card.options[keysOf(version).ip]
  return ip === 'dhcp' || ip === 'auto' ? ip : plainAddress(ip) === null ? 'none' : 'static'
}

const modes = [
  { value: 'dhcp', label: 'setting.ip-dhcp' },
  { value: 'static', label: 'setting.ip-static' },
  { value: 'none', label: 'setting.ip-none' },
] as const
const mode = (version: Version) =>
  choice(version === 4 ? modes : [{ value: 'auto', label: 'setting.ip-auto' } as const, ...modes], {
    label: `setting.ipv${version}`,
    shown: isContainer,
    suggest: (about) => modeIn(about, version),
  }).optional()

const fixed = (version: Version, part: 'ip' | 'gateway') =>
  address({
    prefix: part === 'ip',
    label: part === 'ip' ? `setting.address${version}` : `setting.gateway${version}`,
    shown: (about) => isContainer(about) && chosen(about, `ipv${version}`) === 'static',
    suggest: (about) =>
      modeIn(about, version) === 'static' ? (cardIn(about)?.options[keysOf(version)[part]] ?? '') : '',
    refused: (text) =>
      text === ''
        ? part === 'ip'
          ? say('rule.cidr')
          : null
        : text.includes(':') === (version === 6)
          ? null
          : say('setting.family-rule'),
  }).optional()

/** A container gets its addresses from its network card. Without a mode, they do not change. */
export const addressShape = {
  ipv4: mode(4),
  address4: fixed(4, 'ip'),
  gateway4: fixed(4, 'gateway'),
  ipv6: mode(6),
  address6: fixed(6, 'ip'),
  gateway6: fixed(6, 'gateway'),
}
export type Addresses = { [Name in keyof typeof addressShape]?: string | undefined }

export const hasItsAddresses = (asked: Addresses): boolean =>
  ([4, 6] as const).every((version) => asked[`ipv${version}`] !== 'static' || asked[`address${version}`] !== undefined)

/** The address options of a network card's line. `now` are the options that it has. */
export const addressParts = (asked: Addresses, now: Readonly<Record<string, string>>): NewLines => ({
  ...partsOf(4, asked, now),
  ...partsOf(6, asked, now),
})

function partsOf(version: Version, asked: Addresses, now: Readonly<Record<string, string>>): NewLines {
  const { ip, gateway } = keysOf(version)
  const wanted = asked[`ipv${version}`]
  if (wanted === undefined || wanted === now[ip] || (wanted === 'none' && (now[ip] ?? 'manual') === 'manual')) return {}
  if (wanted === 'static') return { [ip]: asked[`address${version}`], [gateway]: asked[`gateway${version}`] ?? null }
  return { [ip]: wanted === 'none' ? null : wanted, [gateway]: null }
}
