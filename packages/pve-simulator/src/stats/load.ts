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

/** What a guest's daily peak adds at a moment. It lasts from a quarter before its hour to 35 minutes after it. */
export function peakUsage({ dailyPeak, seed }: Guest, seconds: number): { load: number; diskRate: number } {
  if (!dailyPeak) return { load: 0, diskRate: 0 }
  const date = new Date(seconds * 1000)
  const minutes = (date.getHours() - dailyPeak.hour) * 60 + date.getMinutes()
  const ramp = Math.max(0, Math.min(1, (minutes + 15) / 10, (35 - minutes) / 10))
  const share = ramp * (0.95 + 0.1 * smoothNoise(seed, seconds / 300))
  return { load: dailyPeak.load * share, diskRate: dailyPeak.diskRate * share }
}
