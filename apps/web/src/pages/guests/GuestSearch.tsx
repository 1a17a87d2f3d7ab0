import { type KeyboardEvent, type RefObject, useEffect } from 'react'
import { useT } from '../../messages/index.ts'
import { cx, Icon, searchFrameClass, searchInputClass, useSearchInput } from '../../ui/index.ts'
import { type FilterKey, filterKeys, extractFilterTokens, splitFilterValues, activeViewOf } from './filter.ts'
import { FilterValueLabel } from './FilterValueLabel.tsx'
import { nameLinkSelector } from './guest-columns.tsx'
import type { GuestView } from './use-guest-view.ts'

/** The search field, with the active filters in it. */
export function GuestSearch({ view, ref: input }: { view: GuestView; ref: RefObject<HTMLInputElement | null> }) {
  const t = useT()
  const [searchText, setSearchText] = useSearchInput(view.search.q ?? '')
  useSlashKey(input)
  const type = (text: string) => {
    const complete = text.endsWith(' ') ? extractFilterTokens(text) : { rest: text, tokens: [] }
    const [token] = complete.tokens
    if (token) {
      setSearchText(complete.rest)
      view.add(token.key, token.value, complete.rest)
      return
    }
    setSearchText(text)
    view.setWords(text.trim())
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') type(`${searchText} `)
    if (event.key === 'ArrowDown') {
      event.preventDefault()
      document.querySelector<HTMLAnchorElement>(nameLinkSelector)?.focus()
    }
    if (event.key === 'Backspace' && searchText === '') takeLast(view)
  }
  return (
    <div className={cx(searchFrameClass, 'flex-wrap gap-y-0 sm:min-h-control')}>
      <Icon name="search" size={14} />
      {filterKeys.map((key) => (
        <Token key={key} name={key} view={view} />
      ))}
      <input
        ref={input}
        type="search"
        className={searchInputClass}
        value={searchText}
        placeholder={t('guests:placeholder')}
        aria-label={t('guests:searchLabel')}
        onChange={(event) => type(event.target.value)}
        onKeyDown={onKeyDown}
        autoComplete="off"
        spellCheck={false}
      />
      <kbd className="max-sm:hidden" aria-hidden="true">
        /
      </kbd>
    </div>
  )
}

function takeLast(view: GuestView) {
  const last = filterKeys.findLast((key) => splitFilterValues(view.search[key]).length > 0)
  if (last) view.setValues(last, splitFilterValues(view.search[last]).slice(0, -1))
}

function Token({ name, view }: { name: FilterKey; view: GuestView }) {
  const t = useT()
  const values = splitFilterValues(view.search[name])
  // A view shows its own filter.
  if (values.length === 0 || (name === 'state' && activeViewOf(view.search) !== undefined)) return null
  return (
    <span className="inline-flex h-6 max-w-full items-center gap-1.25 overflow-hidden rounded-sm bg-sunk px-1.75 whitespace-nowrap">
      <span className="text-ink-3">{t(`guests:key-${name}`)}</span>
      {values.map((value, index) => (
        <span key={value}>
          {index > 0 && ', '}
          <FilterValueLabel name={name} value={value} />
        </span>
      ))}
      <button
        type="button"
        className="relative -me-1 cursor-pointer p-1 after:absolute after:-inset-2.5"
        aria-label={t('guests:removeFilter', { key: t(`guests:key-${name}`) })}
        onClick={() => view.setValues(name, [])}
      >
        <Icon name="x" size={12} />
      </button>
    </span>
  )
}

function useSlashKey(input: RefObject<HTMLInputElement | null>) {
  useEffect(() => {
    const onKey = (event: globalThis.KeyboardEvent) => {
      const inField = event.target instanceof HTMLElement && /^(INPUT|TEXTAREA|SELECT)$/.test(event.target.tagName)
      if (event.key !== '/' || inField || event.metaKey || event.ctrlKey || event.altKey) return
      event.preventDefault()
      input.current?.focus()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [input])
}
