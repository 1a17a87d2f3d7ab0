import { type ReactNode, Suspense, useMemo, useState } from 'react'
import { useT } from '../../messages/index.ts'
import { cx } from '../cx.ts'
import { Icon } from '../graphics/Icon.tsx'
import { currentVirtualBody } from './load-virtual-body.ts'
import { type Sort, sortRows, type SortValue } from './sort-rows.ts'

const virtualFrom = 200

const widths = {
  md: 'sm:max-md:hidden',
  lg: 'sm:max-lg:hidden',
}
const places = {
  name: 'font-medium max-sm:order-1 max-sm:min-w-0 max-sm:text-lg max-sm:[&>a:not([data-apart])]:after:absolute max-sm:[&>a:not([data-apart])]:after:inset-0',
  beside: 'tabular-nums max-sm:order-2 max-sm:text-end max-sm:text-ink-2',
  below: 'tabular-nums max-sm:order-3 max-sm:col-span-full max-sm:text-ink-2',
  actions: 'max-sm:relative max-sm:z-1 max-sm:order-2',
  never: 'tabular-nums max-sm:hidden',
  pick: 'max-sm:hidden max-sm:group-data-picking/table:absolute max-sm:group-data-picking/table:inset-0 max-sm:group-data-picking/table:z-2 max-sm:group-data-picking/table:block',
}
const cellBaseClass =
  'border-line py-1 pe-3 align-middle wrap-anywhere last:pe-0 group-last/row:border-b-0 max-sm:p-0 sm:border-b'
const rowClass =
  'group/row hover:bg-hover max-sm:relative max-sm:grid max-sm:min-h-touch max-sm:grid-cols-[minmax(0,1fr)_auto] max-sm:items-center max-sm:gap-x-3 max-sm:gap-y-0.5 max-sm:border-b max-sm:border-line max-sm:py-2.5 max-sm:group-data-picking/table:ps-9'

export type Column<Row> = {
  id: string
  head: string
  /** Shown instead of `head`, which then only names the column. */
  headCell?: ReactNode
  cell: (row: Row) => ReactNode
  /** The breakpoint from which the column is shown. Give the least important columns the widest one. */
  from?: keyof typeof widths
  /**
   * The column's position on a phone, where a row is a card: unset = the card's title, `beside` = right of the title,
   * `below` = its own line, `actions` = buttons on the right, above the card's link, `never` = hidden, `pick` = a
   * checkbox in selection mode. Column headers are hidden there, so values `below` must make sense without one.
   */
  onPhone?: keyof typeof places
  align?: 'end'
  width?: string
  sortBy?: (row: Row) => SortValue
}

export type DataTableProps<Row> = {
  label: string
  columns: readonly Column<Row>[]
  rows: readonly Row[]
  keyOf: (row: Row) => string
  /** 30 px rows for thousands instead of 38 px. */
  dense?: boolean
  /** Columns keep their `width` whatever the rows contain, and those without one share the rest. Not with `from`. */
  fixed?: boolean
  /** The sort order, if the page controls it (in the URL); otherwise the table keeps its own. */
  sort?: Sort | undefined
  onSort?: (sort: Sort) => void
  /** The rows are already in their final order: the page sorts them itself. */
  arranged?: boolean
  /** Rows with old values are drawn in a lighter colour. */
  isOld?: (row: Row) => boolean
  isPicked?: (row: Row) => boolean
  /** Selection mode. On a phone, checkboxes are only shown while it is on. */
  picking?: boolean
  /** Rows must come in the order of their groups; sorting happens inside a group. */
  groupOf?: (row: Row) => string
  groupHead?: (group: string, rows: readonly Row[]) => ReactNode
  /** All groups in their order, if some of them may have no rows. */
  groups?: readonly string[]
  /** Content across all columns below a row; null for none. */
  detailOf?: (row: Row) => ReactNode
}

type Line<Row> = { key: string } & (
  | { row: Row; hasDetail: boolean }
  | { detail: ReactNode }
  | { group: string; rows: readonly Row[] }
)

function toLines<Row>(rows: readonly Row[], { groupOf, groups, keyOf, detailOf }: DataTableProps<Row>): Line<Row>[] {
  const linesOf = (row: Row): Line<Row>[] => {
    const key = keyOf(row)
    const detail = detailOf?.(row) ?? null
    return [{ key, row, hasDetail: detail !== null }, ...(detail === null ? [] : [{ key: `detail ${key}`, detail }])]
  }
  if (!groupOf) return rows.flatMap(linesOf)
  const byGroup = Map.groupBy(rows, groupOf)
  return (groups ?? [...byGroup.keys()]).flatMap((group) => {
    const members = byGroup.get(group) ?? []
    return [{ key: `group ${group}`, group, rows: members }, ...members.flatMap(linesOf)]
  })
}

/** Adds spacing between a permission-aligned number and the text of the next column. */
const roomAfter = (before: { align?: 'end' } | undefined, { align }: { align?: 'end' }) =>
  before?.align === 'end' && align !== 'end' && 'sm:ps-4'

const cellClass = <Row,>({ onPhone, from, align }: Column<Row>, dense: boolean) =>
  cx(
    cellBaseClass,
    dense ? 'sm:h-row-dense sm:py-0' : 'sm:h-row',
    places[onPhone ?? 'name'],
    from && widths[from],
    align && 'whitespace-nowrap sm:text-end',
  )

// The roles are named although they are the elements' own: below 640 px the rows are grids, which drops them.
/* oxlint-disable jsx-a11y/no-redundant-roles */

type HeadCellProps<Row> = {
  column: Column<Row>
  before: Column<Row> | undefined
  sort: Sort | undefined
  onSort: (sort: Sort) => void
}

function HeadCell<Row>({ column, before, sort, onSort }: HeadCellProps<Row>) {
  const t = useT()
  const isSorted = sort?.column === column.id
  return (
    <th
      role="columnheader"
      scope="col"
      className={cx(
        'border-b border-line pe-3 pb-1.5 align-bottom text-xs font-normal whitespace-nowrap last:pe-0',
        column.align ? 'text-end' : 'text-start',
        isSorted ? 'text-ink' : 'text-ink-3',
        column.from && widths[column.from],
        roomAfter(before, column),
      )}
      style={column.width === undefined ? undefined : { width: column.width }}
      aria-sort={isSorted ? (sort.descending ? 'descending' : 'ascending') : undefined}
    >
      {column.headCell !== undefined ? (
        column.headCell
      ) : column.sortBy ? (
        <button
          type="button"
          className="inline-flex cursor-pointer items-center gap-0.5 hover:text-ink"
          title={t('sortBy', { column: column.head })}
          onClick={() => onSort({ column: column.id, descending: isSorted && !sort.descending })}
        >
          {column.head}
          {isSorted && <Icon name={sort.descending ? 'down' : 'up'} size={12} />}
        </button>
      ) : (
        column.head
      )}
    </th>
  )
}

export function DataTable<Row>(props: DataTableProps<Row>) {
  const { columns, rows, dense = false, label, isOld, isPicked, groupHead, arranged = false } = props
  const [VirtualBody] = useState(currentVirtualBody)
  const [own, setOwn] = useState<Sort>()
  const sort = props.sort ?? own
  const setSort = props.onSort ?? setOwn
  const sorter = arranged ? undefined : columns.find((column) => column.id === sort?.column)?.sortBy
  const sorted = useMemo(() => (sort && sorter ? sortRows(rows, sorter, sort.descending) : rows), [rows, sort, sorter])
  const lines = toLines(sorted, props)
  const renderLine = (index: number, measure?: (element: Element | null) => void) => {
    const line = lines[index]
    if (!line) return null
    if ('group' in line)
      return (
        <tr key={line.key} className="max-sm:block" role="row" data-index={index} ref={measure}>
          <td
            colSpan={columns.length}
            role="cell"
            className={cx(
              'border-b border-line-2 pb-1.5 align-bottom text-ink-2 max-sm:block max-sm:h-auto max-sm:pt-3',
              dense || index === 0 ? 'h-8.5' : 'h-11',
            )}
          >
            {groupHead?.(line.group, line.rows)}
          </td>
        </tr>
      )
    if ('detail' in line)
      return (
        <tr key={line.key} className="max-sm:block" role="row" data-index={index} ref={measure}>
          <td colSpan={columns.length} role="cell" className="border-b border-line pb-2 max-sm:block">
            {line.detail}
          </td>
        </tr>
      )
    const old = isOld?.(line.row) ?? false
    return (
      <tr
        key={line.key}
        className={cx(
          rowClass,
          old && 'text-ink-3',
          isPicked?.(line.row) && 'bg-selected',
          line.hasDetail && 'border-b-0! *:border-b-0! max-sm:pb-1!',
        )}
        role="row"
        data-index={index}
        ref={measure}
      >
        {columns.map((column, place) => (
          <td
            key={column.id}
            role="cell"
            className={cx(cellClass(column, dense), roomAfter(columns[place - 1], column))}
          >
            {column.cell(line.row)}
          </td>
        ))}
      </tr>
    )
  }
  return (
    <table
      className={cx(
        'group/table w-full text-sm leading-snug max-sm:block',
        props.fixed && 'table-fixed',
        // The first group's heading has its own line.
        props.groupOf && '[&_th]:border-b-0',
      )}
      role="table"
      aria-label={label}
      aria-rowcount={lines.length + 1}
      data-picking={props.picking || undefined}
    >
      <thead role="rowgroup" className="max-sm:hidden">
        <tr role="row">
          {columns.map((column, place) => (
            <HeadCell key={column.id} column={column} before={columns[place - 1]} sort={sort} onSort={setSort} />
          ))}
        </tr>
      </thead>
      {lines.length > virtualFrom ? (
        <Suspense
          fallback={
            <tbody role="rowgroup" className="max-sm:block">
              {lines.slice(0, 40).map((_, index) => renderLine(index))}
            </tbody>
          }
        >
          <VirtualBody count={lines.length} columns={columns.length} dense={dense} render={renderLine} />
        </Suspense>
      ) : (
        <tbody role="rowgroup" className="max-sm:block">
          {lines.map((_, index) => renderLine(index))}
        </tbody>
      )}
    </table>
  )
}
