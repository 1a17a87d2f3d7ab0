import { type ReactNode, useId } from 'react'
import { cx } from '../cx.ts'

type Props = {
  label: ReactNode
  small?: ReactNode
  /** A link or a small control at the end of the label's line. */
  action?: ReactNode
  heavy?: boolean
  /** Without the line above it, for sections whose rows have their own lines. */
  bare?: boolean
  children: ReactNode
}

/** A section below a thin line, with its label above the content. Directly below tabs or the level bar there is no line. */
export function Section({ label, small, action, heavy = false, bare = false, children }: Props) {
  const id = useId()
  return (
    <section
      className={cx(
        'grid grid-cols-1 content-start gap-x-6 side-labels:grid-cols-[var(--spacing-label)_minmax(0,1fr)]',
        bare ? 'pb-5.5' : cx('gap-y-1 pt-3 pb-7 max-sm:pb-6', heavy ? 'border-t-2 border-ink' : 'border-t border-line'),
        // Hide the section if all its content needs a sign-in.
        'has-[>div>[data-signed-out]:only-child]:hidden',
        '[[data-level]+&]:border-t-0 [[data-level]+*>&:first-child]:border-t-0',
      )}
      aria-labelledby={id}
    >
      <div className="flex min-h-8 flex-wrap items-center gap-x-2.5 text-sm side-labels:block side-labels:pt-1.5">
        <h2 className="leading-snug font-semibold" id={id}>
          {label}
          {small !== undefined && small !== null && (
            <small className="ms-2.5 text-sm font-normal text-ink-3 side-labels:ms-0 side-labels:mt-0.5 side-labels:block side-labels:text-xs">
              {' '}
              {small}
            </small>
          )}
        </h2>
        {action !== undefined && (
          <div className="ms-auto side-labels:ms-0 sm:not-pointer-coarse:[--spacing-control:1.625rem]">{action}</div>
        )}
      </div>
      <div className="min-w-0">{children}</div>
    </section>
  )
}

const cards = {
  /** Something that is locked or forbidden. */
  plain: 'border border-line px-6 py-5',
  /** An empty state. */
  empty: 'border border-dashed border-line-2 px-6 py-5',
  /** The one safe next step. */
  next: 'border border-ink bg-sheet px-6 pt-4 pb-6 max-sm:px-4',
}

/**
 * A bordered box. Use it only for the next safe step, for locked content and for empty states; separate everything else
 * with lines.
 */
export function Card({ variant = 'plain', children }: { variant?: keyof typeof cards; children: ReactNode }) {
  return <div className={cx('grid justify-items-start gap-2 rounded-md', cards[variant])}>{children}</div>
}
