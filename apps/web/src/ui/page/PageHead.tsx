import { type ReactNode, useEffect } from 'react'
import { cx } from '../cx.ts'

const sizes = {
  title: 'text-2xl leading-tight tracking-snug',
  /** A sentence about the current state. */
  headline: 'text-3xl leading-tight tracking-tight',
  /** A very short sentence about the current state. */
  display: 'text-4xl leading-tight tracking-tight',
}

type Props = {
  title: string
  /** The content of the h1, where it is more than the title's text. */
  children?: ReactNode
  size?: keyof typeof sizes
  lead?: ReactNode
  aside?: ReactNode
  /** The aside is small enough to stay beside the title on a phone. */
  keepsAside?: boolean
  /** On a phone the aside gives way to something urgent below it. */
  hidesAside?: boolean
}

export function useWindowTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Steward`
  }, [title])
}

/** The page's one h1, which takes the focus after a change of page, and the window's title. */
export function PageHead({
  title,
  children,
  size = 'title',
  lead,
  aside,
  keepsAside = false,
  hidesAside = false,
}: Props) {
  useWindowTitle(title)
  return (
    <div
      className={cx(
        'grid items-end gap-x-6 gap-y-3 pb-5 has-[+[data-tabs]]:pb-3 max-sm:pb-4 sm:grid-cols-[minmax(0,1fr)_auto]',
        keepsAside && 'max-sm:grid-cols-[minmax(0,1fr)_fit-content(45%)] max-sm:items-center max-sm:gap-x-2',
      )}
    >
      <div className="min-w-0">
        <h1
          className={cx('min-h-8 content-center font-medium text-balance focus:shadow-none', sizes[size])}
          tabIndex={-1}
        >
          {children ?? title}
        </h1>
        {lead !== undefined && (
          <div className={cx('mt-1.5 max-w-[88ch] text-pretty text-ink-2', size !== 'title' && 'sm:text-lg')}>
            {lead}
          </div>
        )}
      </div>
      {aside !== undefined && (
        <div
          className={cx(
            'min-h-control text-sm empty:hidden leading-[1.55] text-ink-3 sm:text-end',
            hidesAside && 'max-sm:hidden',
          )}
        >
          {aside}
        </div>
      )}
    </div>
  )
}
