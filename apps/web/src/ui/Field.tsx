import { toAscii } from '@steward/pve-format'
import { type ComponentProps, type ReactNode, useId } from 'react'
import { cx } from './cx.ts'
import { Icon } from './graphics/Icon.tsx'
import { StatusIcon } from './graphics/StatusIcon.tsx'

type Frame = { label: ReactNode; hint?: ReactNode; error?: string | null | undefined }

function useFrame({ hint, error }: Frame) {
  const id = useId()
  const said = [hint !== undefined && `${id}h`, error && `${id}e`].filter(Boolean).join(' ')
  return { id, aria: { 'aria-describedby': said || undefined, 'aria-invalid': error ? true : undefined } }
}

/** The box around an input, its unit and its icon. */
export const inputBoxClass =
  'flex min-h-9 items-center gap-2 rounded-md border border-line-control bg-sheet px-2.5 text-base focus-within:border-accent focus-within:shadow-focus touch:min-h-touch'
/** The classes of the borderless input inside the box. Below 16 px, a phone would zoom in on focus. */
export const innerInputClass =
  'w-full min-w-0 outline-0 placeholder:text-ink-3 focus-visible:shadow-none max-sm:text-lg'

function FieldFrame({ id, label, hint, error, children }: Frame & { id: string; children: ReactNode }) {
  return (
    <div className="grid content-start gap-1.25">
      <label className="text-sm font-medium" htmlFor={id}>
        {label}
      </label>
      <div className={cx(inputBoxClass, error && 'border-critical inset-ring inset-ring-critical')}>{children}</div>
      {hint !== undefined && (
        <p className="text-xs text-ink-3" id={`${id}h`}>
          {hint}
        </p>
      )}
      {error && (
        <p className="flex gap-1.75 text-sm text-critical *:[svg]:mt-[0.25em]" id={`${id}e`} role="alert">
          <StatusIcon name="critical" />
          {error}
        </p>
      )}
    </div>
  )
}

type TextProps = Frame &
  Omit<ComponentProps<'input'>, 'className' | 'id'> & {
    mono?: boolean
    unit?: string
    /** Full-width characters become ASCII. Fields with a numeric keyboard do so by themselves. */
    ascii?: boolean
  }

export function TextField({
  label,
  hint,
  error,
  mono = false,
  unit,
  ascii = false,
  onChange,
  onBlur,
  ...rest
}: TextProps) {
  const isAscii = ascii || (rest.type !== 'password' && ['numeric', 'decimal'].includes(rest.inputMode ?? ''))
  function correct(input: HTMLInputElement): boolean {
    if (!isAscii || toAscii(input.value) === input.value) return false
    input.value = toAscii(input.value)
    return true
  }
  const frame = { label, hint, error }
  const { id, aria } = useFrame(frame)
  return (
    <FieldFrame id={id} {...frame}>
      <input
        type="text"
        autoComplete="off"
        onChange={(event) => {
          // Changing the text would end an input method's composition.
          if (!('isComposing' in event.nativeEvent && event.nativeEvent.isComposing)) correct(event.target)
          onChange?.(event)
        }}
        onBlur={(event) => {
          if (correct(event.target)) onChange?.(event)
          onBlur?.(event)
        }}
        {...rest}
        {...aria}
        id={id}
        className={cx(innerInputClass, mono && 'font-mono text-sm')}
      />
      {unit !== undefined && <span className="text-sm whitespace-nowrap text-ink-3">{unit}</span>}
    </FieldFrame>
  )
}

type AreaProps = Frame & Omit<ComponentProps<'textarea'>, 'className' | 'id'> & { mono?: boolean }

export function TextAreaField({ label, hint, error, mono = false, ...rest }: AreaProps) {
  const frame = { label, hint, error }
  const { id, aria } = useFrame(frame)
  return (
    <FieldFrame id={id} {...frame}>
      <textarea
        {...rest}
        {...aria}
        id={id}
        className={cx(innerInputClass, 'resize-y py-2', mono && 'font-mono text-sm')}
      />
    </FieldFrame>
  )
}

type SelectProps = Frame & Omit<ComponentProps<'select'>, 'className' | 'id'>

/** A native select, which works best on phones and with forced colours. */
export function SelectField({ label, hint, error, children, ...rest }: SelectProps) {
  const frame = { label, hint, error }
  const { id, aria } = useFrame(frame)
  return (
    <FieldFrame id={id} {...frame}>
      <select
        {...rest}
        {...aria}
        id={id}
        className={cx(
          innerInputClass,
          '-me-5.5 min-h-8.5 cursor-pointer appearance-none truncate pe-5.5 touch:min-h-10.5',
        )}
      >
        {children}
      </select>
      <Icon name="down" size={14} />
    </FieldFrame>
  )
}

type TickProps = { label: ReactNode } & Omit<ComponentProps<'input'>, 'type' | 'className'>

const tickLine =
  'flex cursor-pointer items-start gap-2 py-1 text-sm has-disabled:cursor-not-allowed has-disabled:text-ink-off touch:min-h-touch touch:items-center'

export function CheckField({ label, ...rest }: TickProps) {
  return (
    <label className={tickLine}>
      <input {...rest} type="checkbox" className="mt-px size-4.5 shrink-0 accent-accent touch:mt-0" />
      <span className="min-w-0">{label}</span>
    </label>
  )
}

export function RadioField({ label, ...rest }: TickProps) {
  return (
    <label className="flex min-h-6.5 cursor-pointer items-center gap-2 touch:min-h-touch">
      <input {...rest} type="radio" className="size-4 shrink-0 accent-accent" />
      <span className="min-w-0">{label}</span>
    </label>
  )
}

/** A toggle that takes effect at once. Use `CheckField` for a value that is submitted with a form. */
export function SwitchField({ label, ...rest }: TickProps) {
  return (
    <label className={tickLine}>
      <input
        {...rest}
        type="checkbox"
        role="switch"
        className="relative mt-px h-4.5 w-8 shrink-0 appearance-none rounded-full border border-line-control before:absolute before:top-0.5 before:left-0.5 before:size-3 before:rounded-full before:bg-line-control before:transition-transform checked:border-ink checked:bg-ink checked:before:translate-x-3.5 checked:before:bg-on-ink disabled:border-dashed touch:mt-0 forced-colors:appearance-auto"
      />
      <span className="min-w-0">{label}</span>
    </label>
  )
}
