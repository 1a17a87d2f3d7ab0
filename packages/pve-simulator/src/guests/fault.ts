import { brokenNames } from '../guest-system/state.ts'
import { bootFailureOf } from '../symptoms/boot.ts'
import { hasNoNetwork } from '../symptoms/network.ts'
import { allocatedDrives, isRunning, type Guest } from '../world/guest.ts'
import { liveInterfaces, portsOf } from '../world/interfaces.ts'
import { thinPoolOf } from '../world/space.ts'
import { availableBytesOn } from '../world/storage.ts'
import type { World } from '../world/world.ts'

/** Why a guest does not serve its users; null if it does. */
export function guestFaultOf(world: World, guest: Guest): string | null {
  if (world.nodes.get(guest.node)?.power === 'off') return 'node-off'
  if (!isRunning(guest)) return 'stopped'
  if (guest.state !== 'running') return guest.state
  if (guest.behaviour === 'frozen-qemu') return 'frozen'
  if (bootFailureOf(guest)) return 'boot'
  if (brokenNames(guest).length > 0 || guest.faults.outOfMemory) return 'service'
  if (hasLostUplink(world, guest) || hasNoNetwork(world, guest) || guest.faults.vpnRoute) return 'network'
  return hasUnusableDisk(world, guest) ? 'storage' : null
}

/** Whether a network change that cut off the node has also left the guest's bridge without ports. */
function hasLostUplink(world: World, guest: Guest): boolean {
  const node = world.nodes.get(guest.node)
  if (!node?.cutOff) return false
  const bridge = /(?:^|,)bridge=([^,]+)/.exec(String(guest.config['net0']))?.[1]
  return liveInterfaces(node).some((row) => row.iface === bridge && portsOf(row).length === 0)
}

const hasUnusableDisk = (world: World, guest: Guest): boolean =>
  allocatedDrives(guest).some((drive) => {
    const storage = world.storages.get(drive.storage ?? '')
    if (!storage || drive.key.startsWith('unused')) return false
    const node = world.nodes.get(guest.node)
    if (node && thinPoolOf(storage, node)?.fault) return true
    const isPoolFull = storage.type === 'lvmthin' && availableBytesOn(storage, guest.node) === 0
    return storage.offlineOn.has(guest.node) || (isPoolFull && guest.type === 'lxc')
  })
