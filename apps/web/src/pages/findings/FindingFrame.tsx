import type { ReactNode, Ref } from 'react'
import { cx } from '../../ui/index.ts'

type Props = {
  /** The badge with the severity. */
  flag: ReactNode
  since?: ReactNode
  title: ReactNode
  /** One sentence. Phones only show it if it is `essential`. */
  detail?: ReactNode
  essential?: boolean
  action?: ReactNode
  menu?: ReactNode
  /** Highlighted, because the URL points to this row. */
  marked?: boolean
  ref?: Ref<HTMLElement>
  children?: ReactNode
}

/** The layout of a problem's row: severity and age, title, consequence, fix button and menu. */
export function FindingFrame(props: Props) {
  const { flag, since, title, detail, essential = false, action, menu, marked = false, ref, children } = props
  return (
    <article
      ref={ref}
      className={cx(
        '@container border-t border-line py-2.75',
        marked && 'scroll-my-24 ps-4 shadow-[inset_3px_0_var(--color-accent)]',
      )}
    >
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-3 gap-y-1 @min-[36rem]:grid-cols-[7.5rem_minmax(0,1fr)_auto] @min-[36rem]:gap-x-4">
        <div className="flex flex-wrap items-center gap-x-2 text-xs text-ink-3">
          {flag}
          {since}
        </div>
        <div className="col-start-1 min-w-0 @min-[36rem]:col-start-2">
          <h3 className="leading-[1.32] font-medium text-pretty wrap-anywhere @min-[36rem]:text-lg">{title}</h3>
          {detail !== undefined && (
            <div className={cx('text-sm text-pretty text-ink-2', !essential && 'max-sm:hidden')}>{detail}</div>
          )}
        </div>
        <div className="col-start-2 row-span-2 row-start-1 flex items-center gap-x-1 @min-[36rem]:col-start-3 @min-[36rem]:row-span-1 @min-[36rem]:gap-x-2">
          {action !== undefined && <span className="grid min-w-27 max-sm:max-w-36">{action}</span>}
          {menu ?? <span className="w-control max-sm:hidden" />}
        </div>
      </div>
      <div className="@min-[36rem]:ps-34">{children}</div>
    </article>
  )
}
