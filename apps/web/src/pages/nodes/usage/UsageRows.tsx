import { type ReactNode, useId } from 'react'
import { cx } from '../../../ui/index.ts'

export const usageRowClass = 'relative flex min-h-7.5 items-center gap-3 border-t border-line touch:min-h-touch'
/** Makes the whole row a link. */
export const rowLinkClass = 'link-quiet after:absolute after:inset-0'

type RowProps = { name: ReactNode; bar?: ReactNode; isMuted?: boolean; children: ReactNode }

export function UsageRow({ name, bar, isMuted = false, children }: RowProps) {
  return (
    <li className={cx(usageRowClass, isMuted && 'text-ink-3')}>
      <span className={cx('truncate', bar ? 'w-[34%] flex-none' : 'flex-1')}>{name}</span>{' '}
      {bar && <span className="pointer-events-none flex flex-1">{bar}</span>}
      <span className="min-w-17 text-end whitespace-nowrap tabular-nums">{children}</span>
    </li>
  )
}

/** A titled list beside the charts. */
export function UsageList({ title, action, children }: { title: ReactNode; action: ReactNode; children: ReactNode }) {
  const id = useId()
  return (
    <section className="min-w-0 text-sm" aria-labelledby={id}>
      <div className="flex min-h-8 items-center justify-between gap-3 touch:min-h-touch">
        <h2 id={id} className="font-semibold">
          {title}
        </h2>
        {action}
      </div>
      <ul>{children}</ul>
    </section>
  )
}
