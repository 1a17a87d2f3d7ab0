import { type ReactNode, useId } from 'react'
import { cx } from './cx.ts'

type Props = { label: ReactNode; small?: ReactNode; heavy?: boolean; stacked?: boolean; children: ReactNode }

/**
 * A section below a thin line, with its label in the margin. `stacked` puts the label above the content, for sections
 * that share the width. Directly below the level bar there is no line.
 */
export function Section({ label, small, heavy = false, stacked = false, children }: Props) {
  const id = useId()
  return (
    <section
      className={cx(
        'grid content-start gap-x-6 gap-y-3 pt-4 pb-8 max-sm:pt-3 max-sm:pb-6',
        !stacked && 'lg:grid-cols-[var(--spacing-label)_minmax(0,1fr)]',
        // All that it would show needs a sign-in.
        'has-[>div>[data-signed-out]:only-child]:hidden',
        heavy ? 'border-t-2 border-ink' : 'border-t border-line',
        '[[data-level]+&]:border-t-0 [[data-level]+*>&:first-child]:border-t-0',
      )}
      aria-labelledby={id}
    >
      <h2
        className="flex items-baseline gap-3 pt-px text-sm leading-snug font-medium max-sm:justify-between max-sm:font-semibold lg:block"
        id={id}
      >
        {label}
        {small !== undefined && small !== null && (
          <small className="block text-xs font-normal text-ink-3 max-sm:text-end lg:mt-0.5">{small}</small>
        )}
      </h2>
      <div className="min-w-0">{children}</div>
    </section>
  )
}

const cards = {
  /** Something that is locked or forbidden. */
  plain: 'border border-line px-6 py-5',
  /** Nothing is there. */
  empty: 'border border-dashed border-line-2 px-6 py-5',
  /** The one safe next step. */
  next: 'border border-ink bg-sheet px-6 pt-4 pb-6 max-sm:px-4',
}

/** Boxes exist for the next safe step, for what is locked, and for what is empty; all else is parted by lines. */
export function Card({ look = 'plain', children }: { look?: keyof typeof cards; children: ReactNode }) {
  return <div className={cx('grid justify-items-start gap-2 rounded-md', cards[look])}>{children}</div>
}
