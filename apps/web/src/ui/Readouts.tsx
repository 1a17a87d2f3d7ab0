import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { toneTextClasses } from './graphics/StatusIcon.tsx'

/** The key metrics at the top of a page, side by side. `old`: the values are stale. */
export function Readouts({ old = false, children }: { old?: boolean; children: ReactNode }) {
  return (
    <dl className="group/readouts grid grid-cols-2 md:grid-cols-[1.25fr_1fr_1fr_1fr]" data-old={old || undefined}>
      {children}
    </dl>
  )
}

type Props = {
  label: ReactNode
  /** The value; null is shown as unknown. */
  value: ReactNode | null
  unit?: ReactNode
  tone?: 'warn' | 'critical' | undefined
  children?: ReactNode
}

/** Four in a row; two on a tablet; on a phone the first and the last have a line of their own. */
const place = cx(
  'min-w-0 border-line',
  'md:border-s md:px-6 md:pt-4 md:pb-6 md:first:border-s-0 md:first:ps-0',
  'sm:max-md:px-6 sm:max-md:pt-4 sm:max-md:pb-6 sm:max-md:odd:ps-0 sm:max-md:even:border-s sm:max-md:nth-[n+3]:border-t',
  'max-sm:pt-3 max-sm:pb-4 max-sm:first:col-span-full max-sm:nth-[n+2]:border-t max-sm:nth-3:border-s max-sm:nth-3:ps-4 max-sm:nth-4:col-span-full',
)

export function Readout({ label, value, unit, tone, children }: Props) {
  return (
    <div className={place}>
      <dt className="text-sm font-medium">{label}</dt>
      <dd className="mt-2 flex items-baseline gap-1.5">
        <ReadoutValue tone={tone}>{value}</ReadoutValue>
        {value !== null && unit !== undefined && <span className="text-ink-2">{unit}</span>}
      </dd>
      {children !== undefined && <dd className="mt-1.5 text-sm leading-[1.45] text-pretty text-ink-2">{children}</dd>}
    </div>
  )
}

/** Styles a value. A graphic in its place is rendered as it is. */
function ReadoutValue({ tone, children }: Pick<Props, 'tone' | 'children'>) {
  if (typeof children === 'object' && children !== null) return children
  return (
    <span
      className={cx(
        'text-3xl leading-[1.1] tracking-[-0.03em] group-data-old/readouts:text-ink-3',
        tone && toneTextClasses[tone],
        children === null && 'text-ink-3',
      )}
    >
      {children ?? '?'}
    </span>
  )
}

/** Short items on one line, separated by dots. */
export function DotSeparated({ children }: { children: readonly ReactNode[] }) {
  const said = children.filter((child) => child !== false && child !== null)
  return said.map((child, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- the parts of one sentence have no identity but their place
    <span key={index}>
      {index > 0 && <span className="text-ink-3"> · </span>}
      {child}
    </span>
  ))
}
