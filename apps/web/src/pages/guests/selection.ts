/** The ids of the selected guests, and the anchor of a range selection. */
export type Selection = { ids: ReadonlySet<string>; anchor: string | null }
export const emptySelection: Selection = { ids: new Set(), anchor: null }

/** Selects or deselects a guest. With `range`, all guests between the anchor and this one get the same state. */
export function toggleSelection(
  { ids, anchor }: Selection,
  order: readonly string[],
  { id, range }: { id: string; range: boolean },
): Selection {
  const on = !ids.has(id)
  const from = anchor === null ? -1 : order.indexOf(anchor)
  const to = order.indexOf(id)
  const touched = range && from >= 0 && to >= 0 ? order.slice(Math.min(from, to), Math.max(from, to) + 1) : [id]
  const next = new Set(ids)
  for (const other of touched) {
    if (on) next.add(other)
    else next.delete(other)
  }
  return { ids: next, anchor: id }
}

/** Selects all shown guests, or deselects them if all are already selected. */
export function toggleAll({ ids }: Selection, shown: readonly string[]): Selection {
  const next = new Set(ids)
  const all = shown.every((id) => ids.has(id))
  for (const id of shown) {
    if (all) next.delete(id)
    else next.add(id)
  }
  return { ids: next, anchor: null }
}

/**
 * The selected guests in list order. Those hidden by the filter come last, and those that no longer exist are omitted.
 */
export function selectedInListOrder(
  { ids }: Selection,
  shown: readonly string[],
  all: readonly string[],
): { chosen: string[]; hidden: number } {
  const visible = shown.filter((id) => ids.has(id))
  const seen = new Set(visible)
  const hidden = all.filter((id) => ids.has(id) && !seen.has(id))
  return { chosen: [...visible, ...hidden], hidden: hidden.length }
}
