import type { ComponentProps } from 'react'
import { loadRunStrings, useLocale } from '../messages/index.ts'
import { Button, ButtonLink } from '../ui/index.ts'
import type { Action } from './action.ts'
import type { usePerformAction } from './use-perform-action.ts'

type Props = Pick<ComponentProps<typeof Button>, 'size' | 'variant' | 'tile' | 'offBy' | 'aria-label'> &
  ReturnType<typeof usePerformAction> & { action: Action }

export function ActionButton({ action, perform, busy, offBy, ...variant }: Props) {
  const { locale } = useLocale()
  const { label, off, target } = action
  const icon = variant.size === 'small' ? {} : { icon: action.icon }
  if ('link' in target && off === null)
    return (
      <ButtonLink {...target.link} {...variant} {...icon}>
        {label}
      </ButtonLink>
    )
  return (
    <Button
      {...variant}
      {...icon}
      {...(offBy !== undefined && { offBy })}
      off={off}
      busy={busy === label}
      onPointerEnter={() => void loadRunStrings(locale)}
      onClick={() => perform(action)}
    >
      {label}
    </Button>
  )
}
