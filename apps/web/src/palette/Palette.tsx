import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import { usePerformAction } from '../actions/index.ts'
import { useT } from '../messages/index.ts'
import { Icon, IconButton, searchInputClass } from '../ui/index.ts'
import { splitSearchTerms } from './rank.ts'
import type { SearchResult } from './result.ts'
import { ResultRow } from './ResultRow.tsx'
import { useSearch } from './use-search.ts'

export function Palette({ onClose }: { onClose: () => void }) {
  const t = useT()
  const { perform } = usePerformAction()
  const [typed, setTyped] = useState('')
  const [verb, setVerb] = useState<{ id: string; label: string } | null>(null)
  const [at, setAt] = useState(0)
  const found = useSearch(typed !== '')(typed, verb?.id ?? null)
  const chosen = Math.min(at, found.length - 1)
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    const element = dialog.current
    element?.showModal()
    // Closing the dialog restores the previous focus.
    return () => element?.close()
  }, [])
  useEffect(() => {
    dialog.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [chosen])
  const restart = (next: typeof verb) => {
    setVerb(next)
    setTyped('')
    setAt(0)
    input.current?.focus()
  }
  const go = (result: SearchResult | undefined) => {
    if (!result || result.off) return
    const { name, also, target } = result
    if ('verb' in target) return restart({ id: target.verb, label: also[0] ?? name })
    onClose()
    perform({ label: verb?.label ?? name, target })
  }
  const onKey = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step !== undefined && found.length > 0) {
      event.preventDefault()
      setAt((chosen + step + found.length) % found.length)
    } else if (event.key === 'Enter') {
      // The focus returns to a button, which the same key would press.
      event.preventDefault()
      go(found[chosen])
    } else if (event.key === 'Backspace' && typed === '') restart(null)
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/click-events-have-key-events -- a press beside it closes it, as Esc does
    <dialog
      ref={dialog}
      aria-label={t('palette:title')}
      className="inset-x-0 top-[12vh] mx-auto w-[min(36rem,calc(100vw-1.5rem))] max-w-none rounded-lg bg-sheet text-sm text-ink shadow-pop backdrop:bg-scrim max-sm:top-3 forced-colors:border"
      onCancel={onClose}
      onClick={(event) => event.target === event.currentTarget && onClose()}
    >
      <div className="flex min-h-12 items-center gap-2.5 border-b border-line ps-4 pe-2 text-lg">
        <Icon name="search" />
        {verb && (
          <button
            type="button"
            className="tap flex-none cursor-pointer rounded-md bg-selected px-2 py-0.5 text-sm font-medium"
            aria-label={t('palette:verbBack', { action: verb.label })}
            onClick={() => restart(null)}
          >
            {verb.label}
          </button>
        )}
        <input
          ref={input}
          className={searchInputClass}
          role="combobox"
          aria-expanded="true"
          aria-controls={`${id}list`}
          aria-activedescendant={found[chosen] ? `${id}${chosen}` : undefined}
          aria-label={t('palette:title')}
          placeholder={t(verb ? 'palette:whichGuest' : 'palette:placeholder')}
          value={typed}
          spellCheck={false}
          autoCapitalize="none"
          onKeyDown={onKey}
          onChange={(event) => {
            setTyped(event.target.value)
            setAt(0)
          }}
        />
        <IconButton icon="x" label={t('close')} onClick={onClose} />
      </div>
      <p className="sr-only" aria-live="polite">
        {t('palette:results', { count: found.length })}
      </p>
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a select cannot be filtered while typing */}
      <div
        id={`${id}list`}
        role="listbox"
        aria-label={t('palette:title')}
        className="max-h-[min(30rem,60vh)] overflow-y-auto px-1.5 pb-1.5"
      >
        {[...Map.groupBy(found, ({ kind }) => kind)].map(([kind, results]) => (
          <div key={kind} role="group" aria-label={t(`palette:group-${kind}`)}>
            <p aria-hidden="true" className="px-2.5 pt-2.5 pb-0.75 text-xs text-ink-3">
              {t(`palette:group-${kind}`)}
            </p>
            {results.map((result) => {
              const index = found.indexOf(result)
              return (
                <ResultRow
                  key={result.key}
                  id={`${id}${index}`}
                  result={result}
                  terms={splitSearchTerms(typed)}
                  isChosen={index === chosen}
                  onPoint={() => setAt(index)}
                  onGo={() => go(result)}
                />
              )
            })}
          </div>
        ))}
      </div>
      {found.length === 0 && <p className="px-4 pt-1.5 pb-3 text-ink-2">{t('palette:nothing')}</p>}
    </dialog>
  )
}
