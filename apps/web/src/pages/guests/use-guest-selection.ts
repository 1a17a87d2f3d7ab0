import { useMemo, useState } from 'react'
import { selectedInListOrder, emptySelection, toggleSelection, toggleAll } from './selection.ts'
import type { GuestView } from './use-guest-view.ts'

/**
 * The selection of guests, which survives filtering and sorting. On a phone, checkboxes are shown only in selection
 * mode.
 */
export function useGuestSelection({ rows, source }: GuestView) {
  const [selection, setSelection] = useState(emptySelection)
  const [selecting, setSelecting] = useState(false)
  const order = useMemo(() => rows.map(({ id }) => id), [rows])
  const { chosen, hidden } = useMemo(
    () =>
      selection.ids.size === 0
        ? { chosen: [], hidden: 0 }
        : selectedInListOrder(
            selection,
            order,
            source.rows.map(({ id }) => id),
          ),
    [selection, order, source.rows],
  )
  const picking = useMemo(
    () => ({
      selected: selection.ids,
      onPick: (id: string, range: boolean) => setSelection((held) => toggleSelection(held, order, { id, range })),
      allSelected: order.length > 0 && order.every((id) => selection.ids.has(id)),
      onAll: () => setSelection((held) => toggleAll(held, order)),
    }),
    [selection, order],
  )
  const clear = () => setSelection(emptySelection)
  return {
    picking,
    chosen,
    hidden,
    clear,
    selecting,
    setSelecting: (on: boolean) => {
      setSelecting(on)
      if (!on) clear()
    },
  }
}
export type GuestSelection = ReturnType<typeof useGuestSelection>
