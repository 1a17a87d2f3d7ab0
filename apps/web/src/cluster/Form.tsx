import type { ComponentProps, ReactNode } from 'react'
import type { ApiError } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { Button, cx } from '../ui/index.ts'
import { FormError } from './FormError.tsx'

const widths = { narrow: 'max-w-120', wide: 'max-w-136', prose: 'max-w-[74ch]' }

export type FormProps = Pick<ComponentProps<typeof Button>, 'variant' | 'icon' | 'off' | 'wrap'> & {
  /** Usually the result of `useSubmit`. */
  submit: { run: () => unknown; busy?: boolean; error?: ApiError | null }
  /** The label of the button that submits. Without one there is nothing to submit yet. */
  action: ReactNode
  onCancel?: () => void
  cancelLabel?: string
  /** Puts Cancel first, where it gets the focus of a dialog without fields. A dangerous action always does. */
  isCancelFirst?: boolean
  /** Follows the buttons. */
  aside?: ReactNode
  width?: keyof typeof widths
  children?: ReactNode
}

/** Fields with their error and buttons. Enter submits them, unless the action is dangerous. */
export function Form({
  submit: { run, busy = false, error = null },
  action,
  variant = 'primary',
  onCancel,
  cancelLabel,
  isCancelFirst = variant === 'danger',
  aside,
  width,
  children,
  ...button
}: FormProps) {
  const t = useT()
  const needsClick = variant === 'danger'
  const cancel = onCancel && (
    <Button variant={isCancelFirst ? 'quiet' : 'plain'} onClick={onCancel}>
      {cancelLabel ?? t('cancel')}
    </Button>
  )
  return (
    <form
      className={cx('grid w-full grid-cols-1 content-start gap-4', width && widths[width])}
      onSubmit={(event) => {
        event.preventDefault()
        if (action && !busy && !button.off && !needsClick) run()
      }}
    >
      {children}
      <FormError error={error} />
      {(action || cancel) && (
        <div className={cx('flex flex-wrap items-center gap-2', isCancelFirst && 'justify-end')}>
          {isCancelFirst && cancel}
          {action && (
            <Button
              {...button}
              {...(needsClick ? { onClick: () => run() } : { type: 'submit' })}
              variant={variant}
              busy={busy}
            >
              {action}
            </Button>
          )}
          {!isCancelFirst && cancel}
          {aside}
        </div>
      )}
    </form>
  )
}
