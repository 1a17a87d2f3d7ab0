import type { ChangelogExcerpt, PackageUpdate } from '@steward/pve-format'

/** One package update, merged across the nodes that need it. */
export type MergedUpdate = {
  name: string
  title: string
  /** The versions that will be installed; more than one where nodes have different lists. */
  to: readonly string[]
  from: string | undefined
  nodes: readonly string[]
  /** Whether this is a kernel update, which needs a reboot. */
  kernel: boolean
}

export function mergeUpdates(lists: ReadonlyMap<string, readonly PackageUpdate[]>): MergedUpdate[] {
  const all = [...lists].flatMap(([node, updates]) => updates.map((update) => ({ node, update })))
  return [...Map.groupBy(all, ({ update }) => update.Package)].map(([name, found]) => ({
    name,
    title: found[0]?.update.Title ?? '',
    to: [...new Set(found.map(({ update }) => update.Version))],
    from: found[0]?.update.OldVersion,
    nodes: found.map(({ node }) => node),
    kernel: /^(proxmox|pve)-kernel-\d/.test(name),
  }))
}

/** Security fixes come first, then kernels, then PVE's own packages. */
export function sortUpdatesByImportance(
  updates: readonly MergedUpdate[],
  newsOf: (update: MergedUpdate) => ChangelogExcerpt | undefined,
): MergedUpdate[] {
  const weight = (update: MergedUpdate) =>
    (newsOf(update)?.fixes.length ?? 0) > 0
      ? 0
      : update.kernel
        ? 1
        : /^(pve|proxmox|qemu-server)/.test(update.name)
          ? 2
          : 3
  return updates.toSorted((a, b) => weight(a) - weight(b) || (a.name < b.name ? -1 : 1))
}
