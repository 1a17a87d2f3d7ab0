import type { ComponentProps } from 'react'
import { loadRunTexts, useSpeech } from '../messages/index.ts'
import { Button, ButtonLink } from '../ui/index.ts'
import type { Action } from './action.ts'
import type { usePerform } from './use-perform.ts'

type Props = Pick<ComponentProps<typeof Button>, 'size' | 'variant' | 'tile' | 'offBy' | 'aria-label'> &
  ReturnType<typeof usePerform> & { action: Action }

export function ActionButton({ action, perform, busy, offBy, ...variant }: Props) {
  const { locale } = useSpeech()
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
      onPointerEnter={() => void loadRunTexts(locale)}
      onClick={() => perform(action)}
    >
      {label}
    </Button>
  )
}
