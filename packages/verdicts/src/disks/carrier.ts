import type { Device } from './devices.ts'

/** Disks that protect each other. Each slot lists the working disks that hold its share of the data. */
export type DiskSet = { slots: string[][]; parity: number }

/** Where some data lies. It needs all of its sets. */
export type Carrier = {
  sets: DiskSet[]
  /** Whether it also lies on devices that could not be traced to a disk. */
  isUnknown: boolean
}

export type Survival = 'safe' | 'lost' | 'unknown'

export const unknownCarrier: Carrier = { sets: [], isUnknown: true }
/** On another machine, or in memory. */
export const elsewhere: Carrier = { sets: [], isUnknown: false }

export const withoutRedundancy = (devices: readonly (Device | null)[]): Carrier => ({
  sets: devices.flatMap((device) => (device ? [{ slots: [[device.disk]], parity: 0 }] : [])),
  isUnknown: devices.length === 0 || devices.includes(null),
})

export const disksOf = ({ sets }: Carrier): string[] => [...new Set(sets.flatMap(({ slots }) => slots.flat()))]

/** What becomes of the data if these disks fail together. */
export function survivalOf({ sets, isUnknown }: Carrier, failed: readonly string[]): Survival {
  const hasFailed = (disk: string) => failed.includes(disk)
  const isLost = ({ slots, parity }: DiskSet) =>
    slots.flat().some(hasFailed) && slots.filter((slot) => slot.every(hasFailed)).length > parity
  if (sets.some(isLost)) return 'lost'
  return isUnknown ? 'unknown' : 'safe'
}

export const worstSurvival = (survivals: readonly Survival[]): Survival =>
  (['lost', 'unknown'] as const).find((survival) => survivals.includes(survival)) ?? 'safe'
