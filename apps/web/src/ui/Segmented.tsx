import { type KeyboardEvent, useRef } from 'react'
import { cx } from './cx.ts'

type Props<V extends string> = {
  label: string
  value: V
  options: readonly { value: V; label: string; lang?: string }[]
  onChange: (value: V) => void
}

/** A segmented control for choosing one of a few options. Arrow keys select, as in a radio group. */
export function Segmented<V extends string>({ label, value, options, onChange }: Props<V>) {
  const group = useRef<HTMLDivElement>(null)
  const choose = (event: KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key]
    if (step === undefined) return
    event.preventDefault()
    const at = options.findIndex((option) => option.value === value)
    const next = (at + step + options.length) % options.length
    const option = options[next]
    if (!option) return
    onChange(option.value)
    group.current?.querySelectorAll('button')[next]?.focus()
  }
  return (
    <div
      className="inline-flex justify-self-start overflow-hidden rounded-md border border-line-control"
      role="radiogroup"
      aria-label={label}
      ref={group}
    >
      {options.map((option, index) => (
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a button looks the same everywhere
        <button
          key={option.value}
          type="button"
          role="radio"
          lang={option.lang}
          className={cx(
            'grid h-[calc(var(--spacing-control)-2px)] min-w-control cursor-pointer place-items-center px-3 text-sm focus-visible:shadow-none focus-visible:inset-ring-2 focus-visible:inset-ring-accent',
            index > 0 && 'border-s border-line',
            option.value === value
              ? 'bg-selected font-medium text-ink forced-colors:bg-[Highlight] forced-colors:text-[HighlightText] forced-colors:forced-color-adjust-none'
              : 'text-ink-2 hover:bg-hover',
          )}
          aria-checked={option.value === value}
          tabIndex={option.value === value ? 0 : -1}
          onClick={() => onChange(option.value)}
          onKeyDown={choose}
        >
          {option.label}
        </button>
      ))}
    </div>
  )
}
