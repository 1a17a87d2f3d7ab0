import { lazy, Suspense, useRef, useState } from 'react'
import { buttonClass } from './Button.tsx'
import { cx } from './cx.ts'
import { Icon, type IconName } from './graphics/Icon.tsx'

export type MenuItem = {
  icon?: IconName
  label: string
  /** A short hint beside the label. */
  hint?: string | undefined
  /** Why it cannot be chosen now. Shown below its text. */
  off?: string | null
} & ({ onChoose: () => void } | { items: readonly MenuItem[] })

/** A group of menu items. Labelled groups are shown as columns, and the others below them. */
export type MenuGroup = { label?: string; items: readonly MenuItem[] }

const load = () => import('./MenuPopup.tsx')
const MenuPopup = lazy(() => load().then((module) => ({ default: module.MenuPopup })))

type Props = {
  /** The button's accessible name. */
  label: string
  /** The button's text. Without it, it shows three dots. */
  text?: string
  icon?: IconName
  size?: 'normal' | 'small'
  variant?: 'plain' | 'primary' | 'quiet' | 'onInk'
  /** Renders as a tile on phones, for an object's header. */
  tile?: boolean
  /** Called when the pointer or the focus reaches the button, to load data in advance. */
  onNear?: () => void
  /** Builds the menu's groups when it opens, so that a long list does not build them for each row. */
  groups: () => readonly MenuGroup[]
}

/** A dropdown menu for less common actions. Its code is loaded when the pointer comes near. */
export function Menu({ label, text, icon, size = 'normal', variant, tile = false, onNear, groups }: Props) {
  const button = useRef<HTMLButtonElement>(null)
  const [open, setOpen] = useState(false)
  const near = () => {
    void load()
    onNear?.()
  }
  const square = text === undefined
  return (
    <>
      <button
        ref={button}
        type="button"
        className={buttonClass({ size, variant: variant ?? (square ? 'quiet' : 'plain'), square, tile })}
        aria-label={label}
        title={square ? label : undefined}
        aria-haspopup="menu"
        aria-expanded={open}
        onPointerEnter={near}
        onFocus={near}
        onClick={() => setOpen(!open)}
      >
        {square ? (
          <Icon name={icon ?? 'more'} />
        ) : (
          <>
            {icon && <Icon name={icon} size={14} />}
            {text}
            <span className={cx(tile && 'max-sm:order-first')}>
              <Icon name="down" size={14} />
            </span>
          </>
        )}
      </button>
      {open && (
        <Suspense fallback={null}>
          <MenuPopup anchor={button} title={label} groups={groups()} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  )
}
