import { Fragment, type ReactNode, useState } from 'react'
import { buttonClass } from '../Button.tsx'
import { cx } from '../cx.ts'
import { inputBoxClass, innerInputClass } from '../Field.tsx'
import { Icon } from '../graphics/Icon.tsx'
import { type Tone, toneTextClasses } from '../graphics/StatusIcon.tsx'

/** A list with no more rows than this is read faster than it is filtered. */
const shortListRows = 15

/** With `rows`, a short list has no filters until one `isActive`, such as from a link. */
type Props = { rows?: number; isActive?: boolean; children: ReactNode }

/** Search field and filters above a list. Their values belong in the page's address. */
export function FilterBar({ rows = Infinity, isActive = false, children }: Props) {
  // The field must not vanish while the user empties it.
  const [wasActive, setWasActive] = useState(isActive)
  if (isActive && !wasActive) setWasActive(true)
  if (rows <= shortListRows && !wasActive) return null
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- the element search is not known to every supported browser
    <div className="mb-3.5 flex flex-wrap gap-2" role="search">
      {children}
    </div>
  )
}

/** The classes of the search field's frame, for variants that contain more than the input. */
export const searchFrameClass = cx(inputBoxClass, 'min-w-0 flex-[1_1_16rem] text-sm max-sm:basis-full')
export const searchInputClass = cx(innerInputClass, 'min-w-32 flex-1 [&::-webkit-search-cancel-button]:appearance-none')

type Sum = { key: string; count: number; label: string; tone?: Tone; onPick: () => void }

/** The totals above a list: how many rows are shown, and how many in each state. Each filters by its state. */
export function StateCountFilters({ shown, sums }: { shown: string; sums: readonly Sum[] }) {
  return (
    <p className="text-sm touch:leading-10">
      {shown}
      {sums
        .filter(({ count }) => count > 0)
        .map(({ key, label: searchText, tone = 'plain', onPick }) => (
          <Fragment key={key}>
            <span className="text-ink-3" aria-hidden="true">
              {' · '}
            </span>
            <button
              type="button"
              className={cx(
                'link-quiet tap cursor-pointer',
                toneTextClasses[tone],
                (tone === 'critical' || tone === 'warn') && 'font-medium',
              )}
              onClick={onPick}
            >
              {searchText}
            </button>
          </Fragment>
        ))}
    </p>
  )
}

type SearchProps = { searchText: string; onSearch: (searchText: string) => void; placeholder: string; label: string }

export function SearchBox({ searchText: given, onSearch, placeholder, label }: SearchProps) {
  const [searchText, setSearchText] = useSearchInput(given)
  return (
    <div className={searchFrameClass}>
      <Icon name="search" size={14} />
      <input
        type="search"
        className={searchInputClass}
        value={searchText}
        placeholder={placeholder}
        aria-label={label}
        autoComplete="off"
        spellCheck={false}
        onChange={({ target }) => {
          setSearchText(target.value)
          onSearch(target.value.trim())
        }}
      />
    </div>
  )
}

/**
 * Local state for a search field. The URL follows each keystroke, and overrides the field when it changes by itself.
 */
export function useSearchInput(given: string) {
  const [searchText, setSearchText] = useState(given)
  const [followed, setFollowed] = useState(given)
  if (given !== followed) {
    setFollowed(given)
    if (given !== searchText.trim()) setSearchText(given)
  }
  return [searchText, setSearchText] as const
}

type PickProps = {
  label: string
  value: string | undefined
  /** Untrusted labels must be sanitised first: an option can only show plain text. */
  options: readonly { value: string; label: string }[]
  /** The text for "no choice". Without it, one of the options is always chosen. */
  any?: string
  onPick: (value: string | undefined) => void
}

export function FilterSelect({ label, value, options, any, onPick }: PickProps) {
  // An old address may contain a value that is no longer an option. It is shown, as it explains an empty list.
  const stray = value !== undefined && value !== '' && !options.some((option) => option.value === value)
  return (
    <label
      className={cx(
        buttonClass({ size: 'field' }),
        'max-w-full focus-within:shadow-focus max-sm:min-w-0 max-sm:flex-[1_1_9rem] max-sm:justify-between',
        any !== undefined && value !== undefined && 'border-ink',
      )}
    >
      <span className="text-ink-3">{label}</span>
      <select
        className="-me-5 h-full max-w-44 min-w-0 cursor-pointer appearance-none pe-5 text-ellipsis outline-0 focus-visible:shadow-none max-sm:flex-1 max-sm:text-end"
        value={value ?? ''}
        onChange={({ target }) => onPick(target.value === '' ? undefined : target.value)}
      >
        {any !== undefined && <option value="">{any}</option>}
        {stray && <option value={value}>{value}</option>}
        {options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
      <Icon name="down" size={14} />
    </label>
  )
}
