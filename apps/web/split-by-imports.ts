type ModuleGraph = { getModuleInfo(id: string): { code: string | null; importedIds: readonly string[] } | null }
type Options = { name: string; entry: string; maxSourceLength: number }

/**
 * Names a chunk for `entry` and for each module below its directory that it imports. A chunk only imports earlier
 * ones: if two imported each other, a module could run before the one whose constants it reads.
 */
export function splitByImports({
  name,
  entry,
  maxSourceLength,
}: Options): (id: string, graph: ModuleGraph) => string | null {
  const directory = entry.slice(0, entry.lastIndexOf('/') + 1)
  const chunks = new Map<string, string | null>()
  let count = 1
  let length = 0

  function visit(id: string, graph: ModuleGraph) {
    if (chunks.has(id) || !id.startsWith(directory)) return
    chunks.set(id, null)
    const info = graph.getModuleInfo(id)
    for (const imported of info?.importedIds ?? []) visit(imported, graph)
    const added = info?.code?.length ?? 0
    if (length + added > maxSourceLength) {
      count += 1
      length = 0
    }
    length += added
    chunks.set(id, `${name}-${count}`)
  }

  return (id, graph) => {
    visit(entry, graph)
    return chunks.get(id) ?? null
  }
}
