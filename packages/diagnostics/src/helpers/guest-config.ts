import {
  isAgentEnabled,
  type Disk,
  isDataDisk,
  configuredMemoryMib,
  type GuestNetworkCard,
  parseBootOrder,
  parseCpuType,
  parseDisks,
  parseNetworks,
  parseProperty,
} from '@steward/pve-format'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { GuestConfig } from '../engine/rule-input.ts'

/** The disks of a guest's configuration. Like the other parsed values here, they are cached and shared by all rules. */
export const disksOf = memoizeByObject(({ values }: GuestConfig): readonly Disk[] => parseDisks(values))
export const dataDisksOf = memoizeByObject((config: GuestConfig): readonly Disk[] => disksOf(config).filter(isDataDisk))
export const networkCardsOf = memoizeByObject(({ values }: GuestConfig): readonly GuestNetworkCard[] =>
  parseNetworks(values),
)
export const bootOrderOf = memoizeByObject(({ values }: GuestConfig) => parseBootOrder(values['boot']))

export const agentEnabled = memoizeByObject(({ values }: GuestConfig): boolean => isAgentEnabled(values['agent']))

/** Parses a numeric setting. Returns PVE's default (`otherwise`) if it is missing, and null if it is invalid. */
export function parseCountSetting(text: string | undefined, otherwise: number): number | null {
  if (text === undefined) return otherwise
  return /^\d+$/.test(text) ? Number(text) : null
}
export const vcpusOf = memoizeByObject((config: GuestConfig): number | null => {
  const cores = parseCountSetting(config.values['cores'], 1)
  const sockets = parseCountSetting(config.values['sockets'], 1)
  return cores === null || sockets === null ? null : cores * sockets
})
/** The configured memory in MiB. */
export const memoryMibOf = memoizeByObject(({ values }: GuestConfig): number | null =>
  parseCountSetting(configuredMemoryMib(values), 0),
)
/** The CPU type, such as "host" or "x86-64-v2-AES"; null for PVE's default. */
export const cpuTypeOf = memoizeByObject((config: GuestConfig): string | null => parseCpuType(config.values['cpu']))

/** All host devices that are passed through to the guest, including mapped ones. */
export const passthroughDevicesOf = memoizeByObject((config: GuestConfig): readonly string[] =>
  Object.entries(config.values).flatMap(([key, raw]) => {
    if (!/^(hostpci|usb)\d+$/.test(key)) return []
    const { first, options } = parseProperty(raw)
    const device = first === null ? (options['host'] ?? options['mapping'] ?? '') : first
    return device === '' || device === 'spice' ? [] : [key]
  }),
)

/**
 * Passed-through devices without a resource mapping. These tie the guest to its node, whereas a mapping names a device
 * on each node.
 */
export const unmappedDevicesOf = memoizeByObject((config: GuestConfig): readonly string[] =>
  passthroughDevicesOf(config).filter(
    (key) => parseProperty(config.values[key] ?? '').options['mapping'] === undefined,
  ),
)
