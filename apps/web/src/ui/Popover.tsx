import { type ReactNode, type ToggleEvent, useId, useRef } from 'react'

type Props = {
  /** The edge of the button that the panel aligns with. */
  side: 'start' | 'end'
  trigger: ReactNode
  /** The accessible name, if the trigger's text does not provide one. */
  label?: string
  /** The button's classes. */
  className: string
  children: (close: () => void) => ReactNode
}

/** One line of a panel: a link or a button. */
export const popoverItemClass =
  'flex min-h-9 w-full cursor-pointer items-center gap-2 rounded-md px-2.5 py-1.5 text-start wrap-anywhere hover:bg-hover aria-[current]:font-medium touch:min-h-touch'

const gap = 6

/** Positions the panel below its button, or above if there is more room; never covering the button. */
function place(panel: HTMLElement, button: HTMLElement, side: Props['side']): void {
  const { top, bottom, left, right } = button.getBoundingClientRect()
  const { innerWidth, innerHeight } = window
  const above = top > innerHeight - bottom
  const room = (above ? top : innerHeight - bottom) - gap - 8
  const keep = (edge: number) => `${Math.max(8, edge)}px`
  // Set through the CSSOM: the content security policy only blocks style attributes.
  Object.assign(panel.style, {
    top: above ? 'auto' : `${bottom + gap}px`,
    bottom: above ? `${innerHeight - top + gap}px` : 'auto',
    left: side === 'start' ? keep(Math.min(left, innerWidth - 336)) : 'auto',
    right: side === 'end' ? keep(innerWidth - right) : 'auto',
    maxHeight: `${room}px`,
  })
}

/** A panel that opens beside its button: the browser's own popover, which brings Escape, light dismiss and the top layer. */
export function Popover({ side, trigger, label, className, children }: Props) {
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const panel = useRef<HTMLDivElement>(null)
  const close = () => panel.current?.hidePopover()
  const onBeforeToggle = ({ newState, currentTarget }: ToggleEvent<HTMLDivElement>) => {
    if (newState === 'open' && button.current) place(currentTarget, button.current, side)
  }
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        popoverTarget={id}
        aria-label={label}
        aria-haspopup="true"
      >
        {trigger}
      </button>
      <div
        id={id}
        popover="auto"
        ref={panel}
        onBeforeToggle={onBeforeToggle}
        className="fixed w-[min(20rem,calc(100vw-1rem))] overflow-y-auto rounded-lg bg-sheet p-1.5 text-start text-sm font-normal text-ink shadow-pop forced-colors:border"
      >
        {children(close)}
      </div>
    </>
  )
}
