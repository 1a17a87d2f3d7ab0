import { type ReactNode, type RefObject, useState } from 'react'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { buttonClass, CheckField, cx, Icon, Popover, popoverItemClass } from '../../ui/index.ts'
import { type ColumnChoice, columnNames, type ColumnLayout } from './column-choice.ts'
import { filterKeys, splitFilterValues, viewNames, activeViewOf, guestListViews } from './filter.ts'
import { FilterMenu } from './FilterMenu.tsx'
import { GuestSearch } from './GuestSearch.tsx'
import { groupingsFor } from './sort-and-group.ts'
import type { GuestView } from './use-guest-view.ts'

type Props = {
  view: GuestView
  columns: ColumnChoice
  layout: ColumnLayout
  isPhone: boolean
  /** On a phone, the search field is hidden until its button is pressed. */
  isSearching: boolean
  searchField: RefObject<HTMLInputElement | null>
}

/** The line above the list: search, views, filter, grouping and columns. */
export function GuestTools({ view, columns, layout, isPhone, isSearching, searchField }: Props) {
  const t = useT()
  const { search } = view
  const isFiltered =
    Boolean(search.q) || activeViewOf(search) === undefined || filterKeys.some((key) => key !== 'state' && search[key])
  // The field stays when its last letter is deleted.
  const [wasFiltered, setWasFiltered] = useState(false)
  if (isFiltered && !wasFiltered) setWasFiltered(true)
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- the element search is not known to every supported browser
    <div className="flex flex-wrap items-center gap-x-5.5 gap-y-2 sm:mb-4" role="search">
      {(!isPhone || isSearching || wasFiltered) && (
        <div className="flex max-sm:w-full sm:max-w-full sm:min-w-75">
          <GuestSearch view={view} ref={searchField} />
        </div>
      )}
      <Views view={view} />
      {!isPhone && (
        <div className="ms-auto flex">
          <Popover
            side="end"
            className={buttonClass({ variant: 'quiet' })}
            label={t('guests:filter')}
            trigger={
              <>
                <Icon name="filter" size={14} />
                {t('guests:filter')}
              </>
            }
          >
            {() => <FilterMenu view={view} />}
          </Popover>
          <Dropdown label={t(`guests:by-${view.grouping}`)}>
            {(close) => <Groupings view={view} onChosen={close} />}
          </Dropdown>
          <Dropdown label={t('guests:columns')}>{() => <Columns choice={columns} layout={layout} />}</Dropdown>
        </div>
      )}
    </div>
  )
}

function Dropdown({ label, children }: { label: string; children: (close: () => void) => ReactNode }) {
  return (
    <Popover
      side="end"
      className={buttonClass({ variant: 'quiet' })}
      label={label}
      trigger={
        <>
          {label}
          <Icon name="down" size={14} />
        </>
      }
    >
      {children}
    </Popover>
  )
}

function Views({ view }: { view: GuestView }) {
  const t = useT()
  const current = activeViewOf(view.search)
  return (
    <div className="flex gap-1 text-sm">
      {viewNames.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === current}
          className={cx(
            'tap relative flex h-7 cursor-pointer items-center gap-1.5 rounded-md px-2.5 whitespace-nowrap max-sm:h-9',
            name === current ? 'bg-selected font-medium forced-colors:border' : 'text-ink-2 hover:bg-hover',
          )}
          onClick={() => view.setValues('state', splitFilterValues(guestListViews[name]))}
        >
          {t(`guests:view-${name}`)}{' '}
          <span className="text-xs font-normal text-ink-2 tabular-nums">{formatCount(view.counts[name])}</span>
        </button>
      ))}
    </div>
  )
}

export function Groupings({ view, onChosen }: { view: GuestView; onChosen: () => void }) {
  const t = useT()
  return groupingsFor(view.nodes).map((grouping) => (
    <button
      key={grouping}
      type="button"
      className={cx(popoverItemClass, 'justify-between')}
      aria-current={grouping === view.grouping || undefined}
      onClick={() => {
        view.setGrouping(grouping)
        onChosen()
      }}
    >
      {t(`guests:by-${grouping}`)}
      {grouping === view.grouping && <Icon name="check" size={14} />}
    </button>
  ))
}

function Columns({ choice, layout }: { choice: ColumnChoice; layout: ColumnLayout }) {
  const t = useT()
  return (
    <div className="px-2.5 py-1">
      {columnNames.map((name) => (
        <CheckField
          key={name}
          label={
            <>
              {t(`guests:${name}`)}
              {choice.chosen.includes(name) && !layout.names.includes(name) && (
                <span className="ms-2 text-xs text-ink-3">{t('guests:noRoom')}</span>
              )}
            </>
          }
          checked={choice.chosen.includes(name)}
          onChange={() => choice.toggle(name)}
        />
      ))}
    </div>
  )
}
