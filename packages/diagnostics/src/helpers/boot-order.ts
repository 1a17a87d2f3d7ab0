import { memoizeByObject } from '@steward/verdicts/memoize'
import type { GuestConfig } from '../engine/rule-input.ts'
import { bootOrderOf, dataDisksOf } from './guest-config.ts'

export type BootOrder = {
  order: readonly string[]
  missing: readonly string[]
  /** One of the devices may hold a system. */ boots: boolean
}

/**
 * Analyzes a VM's boot order. Returns null if none is set or it has the legacy format, with which PVE boots from the
 * first disk.
 */
export const analyzeBootOrder = memoizeByObject((config: GuestConfig): BootOrder | null => {
  const order = bootOrderOf(config)
  if (order === null) return null
  const disks = new Set(dataDisksOf(config).map((disk) => disk.key))
  const missing = order.filter((device) => config.values[device] === undefined)
  const present = order.filter((device) => config.values[device] !== undefined)
  // A disk that is passed through (NVMe, USB) may also hold the system.
  return { order, missing, boots: present.some((device) => disks.has(device) || /^(hostpci|usb)\d+$/.test(device)) }
})
