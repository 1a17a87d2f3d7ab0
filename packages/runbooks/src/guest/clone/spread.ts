import { compareNames } from '../../form/suggest.ts'

/** Shares clones out in proportion to free memory (Sainte-Laguë), so that the largest node does not get them all. */
export function spreadByMemory(
  nodes: readonly { name: string; memoryFree: number | null }[],
  { count, bytes }: { count: number; bytes: number },
): string[] {
  const left = nodes.map(({ name, memoryFree }) => ({ name, free: memoryFree ?? 0, clones: 0 }))
  // A node without room for one more comes last.
  const claim = ({ free, clones }: (typeof left)[number]) =>
    free < (clones + 1) * bytes ? free - (clones + 1) * bytes : free / (2 * clones + 1)
  return Array.from({ length: count }).flatMap(() => {
    const [best] = left.toSorted((a, b) => claim(b) - claim(a) || compareNames(a.name, b.name))
    if (!best) return []
    best.clones += 1
    return [best.name]
  })
}
