import type { ReactNode } from 'react'
import { cx } from './cx.ts'

const variants = {
  done: 'border-ink',
  now: 'border-2 border-accent font-semibold text-accent',
  /** The run stops here until a user decides. */
  stop: 'border-warn-fill bg-warn-fill text-on-warn',
  wait: 'border-line-control text-ink-2',
  /** An optional final step. */
  late: 'border-dashed border-line-control text-ink-3',
}
export type StepVariant = keyof typeof variants

/** Steps that are done in order, as in a plan, a run or a guide. */
export function Steps({ label, children }: { label?: string; children: ReactNode }) {
  return <ol aria-label={label}>{children}</ol>
}

type Props = {
  number: number
  variant?: StepVariant
  title: ReactNode
  as?: 'h2' | 'h3' | 'h4'
  aside?: ReactNode
  children?: ReactNode
}

/** `aside` is its state, at the right of the title. */
export function Step({ number, variant = 'wait', title, as: Title = 'h3', aside, children }: Props) {
  return (
    <li
      className="grid grid-cols-[1.625rem_minmax(0,1fr)] gap-x-3 border-t border-line py-3.5 text-sm first:border-t-0 first:pt-0"
      aria-current={variant === 'now' ? 'step' : undefined}
    >
      <span
        className={cx(
          'grid size-6.5 place-items-center rounded-md border-[1.5px] font-medium tabular-nums',
          variants[variant],
        )}
      >
        {number}
      </span>
      <div className="max-w-224 min-w-0">
        <div className="flex flex-wrap items-baseline justify-between gap-x-4 leading-6.5">
          <Title className={cx('text-base font-medium wrap-anywhere', variant === 'wait' && 'text-ink-2')}>
            {title}
          </Title>
          {aside}
        </div>
        {children}
      </div>
    </li>
  )
}
