import { brokenNames } from '../guest-system/state.ts'
import { isRunning, type Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'

/** Why a guest does not serve its users; null if it does. */
export function guestFaultOf(world: World, guest: Guest): string | null {
  if (world.nodes.get(guest.node)?.power === 'off') return 'node-off'
  if (!isRunning(guest)) return 'stopped'
  if (guest.state !== 'running') return guest.state
  if (guest.behaviour === 'frozen-qemu') return 'frozen'
  return brokenNames(guest).length > 0 ? 'service' : null
}
