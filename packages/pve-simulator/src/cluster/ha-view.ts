import type { Guest } from '../world/guest.ts'
import { isServiceRunning, type Node } from '../world/node.ts'
import type { HaService, World } from '../world/world.ts'

/**
 * A guest's `hastate` in the resource list. It is the HA manager's state, which does not say whether the guest is
 * running.
 */
export function hastateOf(world: World, guest: Guest): string | undefined {
  const service = world.haManaged(guest)
  return service && displayedHaState(service)
}

/** Shows the requested state until the manager has processed the change. */
export function displayedHaState(service: HaService): string {
  if (service.request === 'ignored') return 'ignored'
  if (service.crm === 'queued') return service.request
  return service.crm
}

export function nodeHastate(world: World, node: Node): string | undefined {
  if (![...world.services.values()].some((service) => service.crm !== 'queued')) return undefined
  if (node.maintenance) return 'maintenance'
  return isServiceRunning(node, 'corosync') ? 'online' : 'unknown'
}
