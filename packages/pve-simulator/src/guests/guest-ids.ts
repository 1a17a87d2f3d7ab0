import { propertiesOfOption } from '../world/datacenter-options.ts'
import type { World } from '../world/world.ts'

/** The datacenter's option `next-id`. `upper` is the first ID outside of the range. */
export function guestIdRules(world: World): { lower: number; upper: number; unique: boolean; enforce: boolean } {
  const { lower = 100, upper = 1_000_000, unique, enforce } = propertiesOfOption(world, 'next-id')
  return { lower: Number(lower), upper: Number(upper), unique: unique === '1', enforce: enforce === '1' }
}

/** Why no new guest may have a free ID (pve-guest-common: src/PVE/GuestID.pm). */
export function whyGuestIdIsRefused(world: World, vmid: number): string | undefined {
  const { lower, upper, unique, enforce } = guestIdRules(world)
  if (!enforce) return undefined
  if (vmid < lower) return `guest ID ${vmid} is below the lower boundary ${lower} of the next-id range`
  if (vmid >= upper) return `guest ID ${vmid} is not below the upper boundary ${upper} of the next-id range`
  return unique && world.formerGuestIds.has(vmid) ? `guest ID ${vmid} was used before` : undefined
}
