import { createLink } from '@tanstack/react-router'
import { type ComponentProps, type ReactNode, useId } from 'react'
import { cx } from './cx.ts'
import { Icon, type IconName } from './graphics/Icon.tsx'
import { StatusIcon } from './graphics/StatusIcon.tsx'

const variants = {
  plain: 'border-line-control text-ink hover:bg-hover',
  /** At most one per screen. */
  primary: 'border-ink bg-ink text-on-ink hover:border-ink-2 hover:bg-ink-2',
  danger: 'border-critical text-critical hover:bg-hover',
  quiet: 'border-transparent text-ink-2 hover:bg-hover',
  /** For use on the dark floating bar. */
  onInk: 'border-transparent hover:bg-on-ink/16',
}
const off = 'cursor-not-allowed border-dashed border-line text-ink-off'
const sizes = {
  normal: 'h-control text-sm',
  /** As high as the fields beside it. */
  field: 'h-9 text-sm touch:h-touch',
  small: 'tap h-6.5 text-xs',
}
/** Replaces the fixed height, so that the label can wrap. */
const tall = 'min-h-control max-w-full py-1 text-start text-sm wrap-anywhere'
const widths = { normal: 'px-3.25', field: 'px-3.25', small: 'px-2.25' }
const squares = { normal: 'w-control', field: 'w-9 touch:w-touch', small: 'w-6.5' }

/** On a phone the buttons of an object's header are tiles, with the icon above the word. */
const tileOnPhone =
  'max-sm:h-14.5 max-sm:flex-col max-sm:gap-0.75 max-sm:px-0 max-sm:text-center max-sm:text-[0.8125rem] max-sm:leading-tight max-sm:whitespace-normal'

type Variant = {
  variant?: keyof typeof variants
  size?: keyof typeof sizes
  /** Lets a long or user-supplied label wrap instead of widening the page. */
  wrap?: boolean
  /** Renders as a tile on phones, for an object's header. */
  tile?: boolean
}
type Shape = Variant & { square?: boolean; blocked?: boolean }

/** Button classes for the few elements that look like a button but are not, such as a select's frame or a summary. */
export const buttonClass = ({
  variant = 'plain',
  size = 'normal',
  square = false,
  blocked = false,
  wrap = false,
  tile = false,
}: Shape = {}) =>
  cx(
    'relative inline-flex items-center justify-center gap-1.75 rounded-md border font-medium transition-colors',
    blocked ? off : `cursor-pointer ${variants[variant]}`,
    wrap ? tall : cx('whitespace-nowrap', sizes[size]),
    square ? squares[size] : variant === 'quiet' ? 'px-2' : widths[size],
    tile && tileOnPhone,
  )

type Props = Variant &
  Omit<ComponentProps<'button'>, 'disabled' | 'className'> & {
    icon?: IconName
    /** Why the button is disabled. It stays focusable, and the reason is shown beside it. */
    off?: string | null | undefined
    /** The id of an element with the reason, where several buttons share it. */
    offBy?: string
    busy?: boolean
    children: ReactNode
  }

export function Button({
  variant,
  size,
  wrap = false,
  tile = false,
  icon,
  off,
  offBy,
  busy = false,
  children,
  onClick,
  ...rest
}: Props) {
  const reason = useId()
  const isOff = off !== undefined && off !== null
  const blocked = busy || isOff
  const button = (
    <button
      type="button"
      {...rest}
      className={buttonClass({
        ...(variant && { variant }),
        ...(size && { size }),
        wrap,
        tile,
        blocked: isOff && !busy,
      })}
      aria-disabled={blocked || undefined}
      aria-busy={busy || undefined}
      aria-describedby={off ? (offBy ?? reason) : undefined}
      onClick={(event) => {
        if (blocked) event.preventDefault()
        else onClick?.(event)
      }}
    >
      {busy ? <StatusIcon name="busy" /> : icon && <Icon name={icon} size={14} />}
      <span>{children}</span>
    </button>
  )
  if (!off || offBy !== undefined) return button
  return (
    <span className="inline-flex flex-wrap items-center gap-2">
      {button}
      <span className="text-xs text-ink-2" id={reason}>
        {off}
      </span>
    </span>
  )
}

type IconButtonProps = Variant &
  Omit<ComponentProps<'button'>, 'children' | 'className'> & { icon: IconName; label: string }

/** An icon-only button. Use it only for search, close and more, which are understood without a label. */
export function IconButton({ icon, label, variant = 'quiet', size = 'normal', ...rest }: IconButtonProps) {
  return (
    <button
      type="button"
      {...rest}
      className={buttonClass({ variant, size, square: true })}
      aria-label={label}
      title={label}
    >
      <Icon name={icon} />
    </button>
  )
}

type AnchorProps = Variant & Omit<ComponentProps<'a'>, 'className'> & { icon?: IconName }

function Anchor({
  variant = 'plain',
  size = 'normal',
  wrap = false,
  tile = false,
  icon,
  children,
  ...rest
}: AnchorProps) {
  return (
    <a {...rest} className={buttonClass({ variant, size, wrap, tile })}>
      {icon && <Icon name={icon} size={14} />}
      {children}
    </a>
  )
}

/** A link styled as a button: `<ButtonLink {...paths.guests(cluster)}>`. */
export const ButtonLink = createLink(Anchor)
