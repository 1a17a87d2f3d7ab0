import { compareNames } from '../../form/suggest.ts'

/** Gives each clone in turn to the node that has the most free memory left. */
export function spreadByMemory(
  nodes: readonly { name: string; memoryFree: number | null }[],
  { count, bytes }: { count: number; bytes: number },
): string[] {
  const left = nodes.map(({ name, memoryFree }) => ({ name, free: memoryFree ?? 0 }))
  return Array.from({ length: count }).flatMap(() => {
    const [best] = left.toSorted((a, b) => b.free - a.free || compareNames(a.name, b.name))
    if (!best) return []
    best.free -= bytes
    return [best.name]
  })
}
