import type { GuestRow } from '@steward/contracts'
import { type KeyboardEvent, useMemo } from 'react'
import { useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { DataTable } from '../../ui/index.ts'
import type { ColumnLayout } from './column-choice.ts'
import { GroupHead, type GroupHeadProps } from './GroupHead.tsx'
import { guestColumns, nameLinkSelector, phoneColumns, checkboxColumn, checkboxSelector } from './guest-columns.tsx'
import { groupOf } from './sort-and-group.ts'
import type { GuestSelection } from './use-guest-selection.ts'
import type { GuestView } from './use-guest-view.ts'

const denseAbove = 50

/** `picks` is null for users who may not change guests. */
type Props = { view: GuestView; layout: ColumnLayout; isPhone: boolean; picks: GuestSelection | null }

export function GuestTable({ view, layout, isPhone, picks }: Props) {
  const t = useT()
  const nodes = useNodes().rows
  const { rows, grouping } = view
  const hasPages = view.all.some(({ webPage, proposedWebPage }) => (webPage ?? proposedWebPage) !== null)
  const picking = picks?.picking
  const columns = useMemo(() => {
    const around = { t, grouping, hasPages, canAct: picking !== undefined }
    return [
      ...(picking ? [checkboxColumn(t, picking)] : []),
      ...(isPhone ? phoneColumns(around) : guestColumns(layout, around)),
    ]
  }, [t, grouping, picking, hasPages, layout, isPhone])
  const grouped = useMemo(() => {
    if (grouping === 'none') return {}
    const byName = new Map(nodes.map((node) => [node.name, node]))
    return {
      groupOf: (guest: GuestRow) => groupOf(guest, grouping),
      groupHead: (group: string, members: readonly GuestRow[]) =>
        groupHead({ group, members, grouping, node: byName.get(group) }),
    }
  }, [grouping, nodes])
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- arrow keys among the links of the table
    <div
      // The bar at the foot must not hide the last guest.
      className={picks?.selecting && picks.chosen.length > 0 ? 'max-sm:pb-30' : undefined}
      onKeyDown={walkRows}
    >
      <DataTable<GuestRow>
        label={t('guests:title')}
        dense={view.all.length > denseAbove}
        fixed
        arranged
        columns={columns}
        rows={rows}
        keyOf={(guest) => guest.id}
        sort={view.sort}
        onSort={view.setSort}
        isOld={({ unknown }) => unknown !== null}
        isPicked={({ id }) => picking?.selected.has(id) ?? false}
        picking={picks?.selecting ?? false}
        {...grouped}
      />
    </div>
  )
}

const groupHead = (props: GroupHeadProps) => <GroupHead {...props} />

/**
 * Moves the focus between guests, or between checkboxes, with the arrow keys. Enter and Space keep their default
 * behaviour.
 */
function walkRows(event: KeyboardEvent<HTMLDivElement>) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (step === undefined) return
  const among = document.activeElement instanceof HTMLInputElement ? checkboxSelector : nameLinkSelector
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(among)]
  const at = stops.findIndex((stop) => stop === document.activeElement)
  const next = at < 0 ? undefined : stops[at + step]
  if (!next) return
  event.preventDefault()
  next.focus()
  if (event.shiftKey && next instanceof HTMLInputElement && !next.checked) next.click()
}
