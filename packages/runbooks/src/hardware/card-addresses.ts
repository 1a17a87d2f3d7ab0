import { parseNetwork, normalizeAddress } from '@steward/pve-format'
import type { FormContext } from '../form/field-types.ts'
import { address, choice } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { say } from '../say.ts'
import { isContainer, type NewLines } from '../guest/config/lines.ts'

/** The current settings of the card in the form; null for a new one. */
export function formCardSettings(about: FormContext) {
  const key = fieldValueOf(about, 'nic')
  const line = about.config?.[key]
  return line === undefined ? null : parseNetwork(key, line)
}

type Version = 4 | 6
const keysOf = (version: Version) => (version === 4 ? { ip: 'ip', gateway: 'gw' } : { ip: 'ip6', gateway: 'gw6' })

function modeIn(about: FormContext, version: Version): string {
  const card = formCardSettings(about)
  if (card === null) return version === 4 ? 'dhcp' : 'none'
  const ip = card.options[keysOf(version).ip]
  return ip === 'dhcp' || ip === 'auto' ? ip : normalizeAddress(ip) === null ? 'none' : 'static'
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
    ...(part === 'gateway' && { clears: true }),
    label: part === 'ip' ? `setting.address${version}` : `setting.gateway${version}`,
    shown: (about) => isContainer(about) && fieldValueOf(about, `ipv${version}`) === 'static',
    suggest: (about) =>
      modeIn(about, version) === 'static' ? (formCardSettings(about)?.options[keysOf(version)[part]] ?? '') : '',
    refused: (text) =>
      text === ''
        ? part === 'ip'
          ? say('rule.cidr')
          : null
        : text.includes(':') === (version === 6)
          ? null
          : say('setting.family-rule'),
  })

/** A container gets its addresses from its network card. Without a mode, they do not change. */
export const cardAddressShape = {
  ipv4: mode(4),
  address4: fixed(4, 'ip').optional(),
  gateway4: fixed(4, 'gateway').nullable().optional(),
  ipv6: mode(6),
  address6: fixed(6, 'ip').optional(),
  gateway6: fixed(6, 'gateway').nullable().optional(),
}
export type CardAddresses = { [Name in keyof typeof cardAddressShape]?: string | null | undefined }

export const hasRequiredAddresses = (requested: CardAddresses): boolean =>
  ([4, 6] as const).every(
    (version) => requested[`ipv${version}`] !== 'static' || requested[`address${version}`] !== undefined,
  )

/** The address options of a network card's line. `now` are the options that it has. */
export const cardAddressOptions = (requested: CardAddresses, now: Readonly<Record<string, string>>): NewLines => ({
  ...partsOf(4, requested, now),
  ...partsOf(6, requested, now),
})

function partsOf(version: Version, requested: CardAddresses, now: Readonly<Record<string, string>>): NewLines {
  const { ip, gateway } = keysOf(version)
  const wanted = requested[`ipv${version}`]
  if (wanted === undefined || wanted === now[ip] || (wanted === 'none' && (now[ip] ?? 'manual') === 'manual')) return {}
  if (wanted === 'static')
    return { [ip]: requested[`address${version}`], [gateway]: requested[`gateway${version}`] ?? null }
  return { [ip]: wanted === 'none' ? null : wanted, [gateway]: null }
}
