import type { GuestRow } from '@steward/contracts'
import type { ChangeEvent, ReactNode } from 'react'
import { GuestRowActions } from '../../actions/index.ts'
import { GuestAddress, GuestWebLink, GuestWebPage } from '../../addresses/index.ts'
import type { T } from '../../messages/index.ts'
import { cleanText, type Column, UntrustedText } from '../../ui/index.ts'
import { columnWidths, type ColumnLayout, slimWidth } from './column-choice.ts'
import {
  BackupCell,
  CpuCell,
  DiskCell,
  MemoryCell,
  GuestNameCell,
  NotApplicable,
  GuestPhoneSummary,
  StateAndAge,
  TagsCell,
} from './guest-cells.tsx'
import type { Grouping } from './sort-and-group.ts'

const rem = (width: number) => `${width}rem`

/** The rows are already in order; this only makes the heading clickable. */
const sorted = () => null

export type RowSelection = {
  selected: ReadonlySet<string>
  onPick: (id: string, range: boolean) => void
  allSelected: boolean
  onAll: () => void
}

const shiftHeld = ({ nativeEvent }: ChangeEvent): boolean =>
  (nativeEvent instanceof MouseEvent || nativeEvent instanceof KeyboardEvent) && nativeEvent.shiftKey

/** The elements that the arrow keys move between. */
export const nameLinkSelector = 'tbody a[data-name]'
export const checkboxSelector = 'tbody input[type="checkbox"]'

const pickClass =
  'grid min-h-4 cursor-pointer place-items-center justify-start *:size-4 *:accent-accent max-sm:h-full *:max-sm:size-5.5'

/** The checkbox column. Shift-click selects a range. */
export function checkboxColumn(t: T, { selected, onPick, allSelected, onAll }: RowSelection): Column<GuestRow> {
  return {
    id: 'pick',
    head: t('guests:selectAll'),
    headCell: (
      <label className={pickClass}>
        <input type="checkbox" aria-label={t('guests:selectAll')} checked={allSelected} onChange={onAll} />
      </label>
    ),
    onPhone: 'pick',
    width: rem(columnWidths.pick),
    cell: ({ id, name }) => (
      <label className={pickClass}>
        <input
          type="checkbox"
          aria-label={t('guests:select', { name: cleanText(name ?? id, 63).plain })}
          checked={selected.has(id)}
          onChange={(event) => onPick(id, shiftHeld(event))}
        />
      </label>
    ),
  }
}

type Around = { t: T; grouping: Grouping; canAct: boolean; hasPages: boolean }

const cut = (text: string) => (
  <span className="block truncate">
    <UntrustedText text={text} max={63} />
  </span>
)

export function guestColumns(
  { names, isSlim }: ColumnLayout,
  { t, grouping, canAct, hasPages }: Around,
): Column<GuestRow>[] {
  // Names get the room of an empty column.
  const widths = {
    ...columnWidths,
    ...(isSlim && { cpu: slimWidth, memory: slimWidth }),
    ...(!hasPages && { web: 5.5 }),
  }
  const cells: Record<ColumnLayout['names'][number], (guest: GuestRow) => ReactNode> = {
    node: ({ node }) => cut(node),
    id: ({ id }) => id,
    address: (guest) => <GuestAddress guest={guest} copy="hover" />,
    web: (guest) =>
      guest.webPage !== null ? (
        <GuestWebLink guest={guest} />
      ) : guest.proposedWebPage !== null ? (
        <GuestWebPage guest={guest} />
      ) : (
        <NotApplicable />
      ),
    tags: ({ tags }) => <TagsCell tags={tags} />,
    pool: ({ pool }) => (pool === null ? <NotApplicable /> : cut(pool)),
    cpu: (guest) => <CpuCell guest={guest} isSlim={isSlim} />,
    memory: (guest) => <MemoryCell guest={guest} isSlim={isSlim} />,
    disk: (guest) => <DiskCell guest={guest} />,
    backup: (guest) => <BackupCell guest={guest} />,
  }
  const acts: Column<GuestRow> = {
    id: 'acts',
    head: t('guests:acts'),
    headCell: <span className="sr-only">{t('guests:acts')}</span>,
    onPhone: 'never',
    width: rem(columnWidths.acts),
    // A long label reaches into the free space at the left.
    cell: (guest) => (
      <span className="flex justify-end">
        <GuestRowActions guest={guest} />
      </span>
    ),
  }
  return [
    {
      id: 'name',
      head: t('guests:name'),
      sortBy: sorted,
      cell: (guest) => <GuestNameCell guest={guest} />,
    },
    {
      id: 'state',
      head: t('overview:state'),
      onPhone: 'never',
      width: rem(columnWidths.state),
      sortBy: sorted,
      cell: (guest) => <StateAndAge guest={guest} inNode={grouping === 'node'} />,
    },
    ...names.map((id): Column<GuestRow> => ({
      id,
      head: id === 'node' ? t('overview:node') : t(`guests:${id}`),
      onPhone: 'never',
      width: rem(widths[id]),
      sortBy: sorted,
      cell: cells[id],
    })),
    ...(canAct ? [acts] : []),
  ]
}

/** On a phone a guest has two lines, with its web page and its actions beside them. */
export const phoneColumns = ({ t, grouping, canAct }: Around): Column<GuestRow>[] => [
  {
    id: 'name',
    head: t('guests:name'),
    cell: (guest) => (
      <>
        <GuestNameCell guest={guest} />
        <GuestPhoneSummary guest={guest} inNode={grouping === 'node'} />
      </>
    ),
  },
  {
    id: 'acts',
    head: t('guests:acts'),
    onPhone: 'actions',
    cell: (guest) => (
      <span className="-my-1 flex items-center gap-1.5 pe-1">
        {guest.state === 'running' && <GuestWebLink guest={guest} variant="icon" />}
        {canAct && <GuestRowActions guest={guest} />}
      </span>
    ),
  },
]
