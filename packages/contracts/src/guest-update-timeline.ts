export type QueuedUpdate = { vmid: number; totalSec: number; isAlone: boolean }

/** When each update would start, in seconds from the first, and when the last would end. */
export function updateTimeline(
  queue: readonly QueuedUpdate[],
  atOnce: number,
): { startsAt: ReadonlyMap<number, number>; totalSec: number } {
  let freeAt = Array.from({ length: atOnce }, () => 0)
  const startsAt = new Map<number, number>()
  for (const { vmid, totalSec, isAlone } of queue) {
    const start = isAlone ? Math.max(...freeAt) : Math.min(...freeAt)
    const end = start + totalSec
    startsAt.set(vmid, start)
    freeAt = isAlone ? freeAt.map(() => end) : freeAt.with(freeAt.indexOf(start), end)
  }
  return { startsAt, totalSec: Math.max(0, ...freeAt) }
}
