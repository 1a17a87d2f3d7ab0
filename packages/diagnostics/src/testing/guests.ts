import type { GuestRow } from '@steward/contracts'
import { keyedTestReadings, config, guest, node, testReading } from './inputs.ts'

/** Rule inputs for one VM (100) on the node alder, with this configuration. */
export const vmInputs = (values: Readonly<Record<string, string>>, more: Partial<GuestRow> = {}) => ({
  guests: testReading([guest(100, more)]),
  guestConfigs: keyedTestReadings({ 100: config(values) }),
})
export const containerInputs = (values: Readonly<Record<string, string>>, more: Partial<GuestRow> = {}) =>
  vmInputs(values, { kind: 'lxc', ...more })
export const template = { template: true, state: 'stopped' } as const
export const stopped = { state: 'stopped', startedAt: null } as const

/** Rule inputs for two guests, 100 and 101. */
export const twoGuestInputs = (
  first: Readonly<Record<string, string>>,
  second: Readonly<Record<string, string>>,
  more: Partial<GuestRow> = {},
) => ({
  guests: testReading([guest(100), guest(101, more)]),
  guestConfigs: keyedTestReadings({ 100: config(first), 101: config(second) }),
})

export const singleNodeInputs = { nodes: testReading([node('alder')]) }
export const twoNodeInputs = { nodes: testReading([node('alder'), node('birch')]) }
/** Malformed values that PVE would not write, but a user or another version might. */
export const malformedValues = ['', ',', '=', ',=,,', 'none', '-1', 'NaN', '<b>', '\u0000']
