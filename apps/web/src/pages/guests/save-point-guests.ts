import type { GuestRow } from '@steward/contracts'

/** The most guests to preselect. More would not fit into a URL; the form then offers all guests. */
const maxSaved = 200

type Shown = Pick<GuestRow, 'id' | 'template' | 'runsSteward'>

/** The guests of a new save point: the selected ones, or else all that the list shows but Steward's own. */
export function savePointGuests(shown: readonly Shown[], picked: readonly string[]): { vmid?: string } {
  const ids =
    picked.length > 0 ? picked : shown.flatMap(({ id, template, runsSteward }) => (template || runsSteward ? [] : [id]))
  return ids.length > 0 && ids.length <= maxSaved ? { vmid: ids.join(',') } : {}
}
