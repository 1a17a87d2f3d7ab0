import type { GuestRow } from '@steward/contracts'
import { byKey, config, guest, node, read } from './inputs.ts'

/** Rule inputs for one VM (100) on the node alder, with this configuration. */
export const vm = (values: Readonly<Record<string, string>>, more: Partial<GuestRow> = {}) => ({
  guests: read([guest(100, more)]),
  guestConfigs: byKey({ 100: config(values) }),
})
export const ct = (values: Readonly<Record<string, string>>, more: Partial<GuestRow> = {}) =>
  vm(values, { kind: 'lxc', ...more })
export const template = { template: true, state: 'stopped' } as const
export const stopped = { state: 'stopped', startedAt: null } as const

/** Rule inputs for two guests, 100 and 101. */
export const pair = (
  first: Readonly<Record<string, string>>,
  second: Readonly<Record<string, string>>,
  more: Partial<GuestRow> = {},
) => ({
  guests: read([guest(100), guest(101, more)]),
  guestConfigs: byKey({ 100: config(first), 101: config(second) }),
})

export const alone = { nodes: read([node('alder')]) }
export const together = { nodes: read([node('alder'), node('birch')]) }
/** Malformed values that PVE would not write, but a user or another version might. */
export const odd = ['', ',', '=', ',=,,', 'none', '-1', 'NaN', '<b>', '\u0000']
