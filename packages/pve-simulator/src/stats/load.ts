import { activityFactor } from '../sim/activity.ts'
import { smoothNoise } from '../sim/random.ts'
import type { Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'

export function guestCpu(guest: Guest, seconds: number): number {
  if (guest.state === 'paused' || guest.state === 'prelaunch' || guest.state === 'shutdown') return 0
  if (guest.behaviour === 'frozen-qemu') return 0
  return Math.min(0.99, guest.load * activityFactor(guest.seed, seconds))
}

export function guestMemoryShare(guest: Guest, seconds: number): number {
  const drift =
    0.92 + 0.14 * smoothNoise(guest.seed ^ 0xaa, seconds / 3600) + 0.02 * smoothNoise(guest.seed ^ 0xab, seconds / 40)
  return Math.min(0.98, guest.memoryUse * drift)
}

export const nodeCpuBase = (node: Node, seconds: number): number => node.load * activityFactor(node.seed, seconds)

/** The variation of each counter: bursts that last for a while and differ between guests. */
export const burstFactor = (guest: Guest, counter: number, seconds: number): number =>
  0.2 + 1.6 * smoothNoise(guest.seed ^ (0x100 + counter), seconds / 25)
