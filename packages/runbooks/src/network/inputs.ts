import { parseCidr, parseIpv4 } from '@steward/pve-format'
import * as z from 'zod'
import type { FormContext } from '../form/field-types.ts'
import { choice, number, text } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { say } from '../say.ts'
import type { InterfaceSettings } from '../shared/node/network.ts'

type Ask = NonNullable<Parameters<typeof text>[0]>
export const chosenNode = (about: FormContext): string | null => fieldValueOf(about, 'node') || null

const isIpv6 = (given: string) => z.ipv6().safeParse(given).success

/** The node's own IPv4 address with its prefix length. */
export const cidr = (options: Ask = {}) =>
  text({ label: 'network.cidr', help: 'network.cidr-why', rule: say('network.cidr-rule'), max: 18, ...options }).refine(
    (given) => parseCidr(given) !== null,
  )
export const gateway = (options: Ask = {}) =>
  text({
    label: 'network.gateway',
    help: 'network.gateway-why',
    rule: say('rule.address'),
    max: 15,
    ...options,
  }).refine((given) => parseIpv4(given) !== null)
export const cidr6 = (options: Ask = {}) =>
  text({ label: 'network.cidr6', rule: say('network.cidr-rule'), advanced: true, max: 49, ...options }).refine(
    (given) => z.cidrv6().safeParse(given).success,
  )
export const gateway6 = (options: Ask = {}) =>
  text({ label: 'network.gateway6', rule: say('rule.address'), advanced: true, max: 45, ...options }).refine(isIpv6)
export const mtu = (options: Partial<Parameters<typeof number>[0]> = {}) =>
  number({ min: 1280, max: 65_520, label: 'network.mtu', help: 'network.mtu-why', advanced: true, ...options })
export const comment = (options: Ask = {}) =>
  text({ max: 200, pattern: /^[^\p{Cc}]*$/u, label: 'network.comment', advanced: true, ...options })

/** Modes under their kernel names; the help text says what each requires of the switch. */
export const bondMode = (options: Parameters<typeof choice>[1] = {}) =>
  choice(
    [
      { value: 'active-backup', label: 'network.mode-active-backup', help: 'network.mode-active-backup-why' },
      { value: '802.3ad', label: 'network.mode-802-3ad', help: 'network.mode-802-3ad-why' },
      { value: 'balance-alb', label: 'network.mode-balance-alb', help: 'network.mode-balance-alb-why' },
      { value: 'balance-tlb', label: 'network.mode-balance-tlb', help: 'network.mode-balance-tlb-why' },
      { value: 'balance-xor', label: 'network.mode-balance-xor', help: 'network.mode-balance-xor-why' },
      { value: 'balance-rr', label: 'network.mode-balance-rr', help: 'network.mode-balance-rr-why' },
      { value: 'broadcast', label: 'network.mode-broadcast', help: 'network.mode-broadcast-why' },
    ],
    { label: 'network.mode', ...options },
  )

export type InterfaceFormValues = Readonly<
  Record<string, string | number | boolean | readonly string[] | null | undefined>
>

/**
 * Settings in PVE's format: `undefined` keeps one; null, an empty text or "off" removes it. Options that are off must
 * not be sent: PVE writes `bridge-vlan-aware yes` for a 0.
 */
export function mergeInterfaceSettings(before: InterfaceSettings, given: InterfaceFormValues): InterfaceSettings {
  const next = Object.entries(given).flatMap(([key, value]): [string, string | null][] => {
    if (value === undefined) return []
    if (typeof value === 'boolean') return [[key, value ? '1' : null]]
    const text = typeof value === 'object' ? (value?.join(' ') ?? '') : String(value)
    return [[key, text === '' ? null : text]]
  })
  return Object.fromEntries(
    Object.entries({ ...before, ...Object.fromEntries(next) }).filter(
      (entry): entry is [string, string] => entry[1] !== null,
    ),
  )
}
