import { type ReactNode, useId, useState } from 'react'
import { cx } from '../cx.ts'
import { Icon } from '../graphics/Icon.tsx'

type Props = {
  label: string
  /** A summary of the content, which should make opening it unnecessary. */
  small?: ReactNode
  /** A control at the end of the label's line. */
  action?: ReactNode
  /** Applies until the user toggles the section, and again whenever it changes. */
  open?: boolean
  children: ReactNode
}

/** A section that shows one line until it is opened. */
export function FoldedSection({
  label,
  small,
  action,
  open = false,
  onToggle,
  children,
}: Props & { onToggle?: (isOpen: boolean) => void }) {
  const id = useId()
  const [state, setState] = useState({ given: open, isOpen: open })
  if (state.given !== open) setState({ given: open, isOpen: open })
  const { isOpen } = state
  return (
    <section className="border-t border-line text-sm" aria-labelledby={id}>
      <div className="flex items-center gap-3">
        <h2 className="min-w-0 flex-1">
          <button
            type="button"
            aria-expanded={isOpen}
            className="flex min-h-10.5 w-full cursor-pointer items-center gap-2 py-1 text-start touch:min-h-touch"
            onClick={() => {
              setState({ given: open, isOpen: !isOpen })
              onToggle?.(!isOpen)
            }}
          >
            <span className={cx('flex', isOpen && 'rotate-90')}>
              <Icon name="right" size={14} />
            </span>
            <span>
              <span id={id} className="me-1.5 font-semibold">
                {label}
              </span>{' '}
              <span className="text-ink-3">{small}</span>
            </span>
          </button>
        </h2>
        {action}
      </div>
      {isOpen && <div className="pb-4 sm:ps-5.5">{children}</div>}
    </section>
  )
}
