import type { ComponentProps } from 'react'
import { loadRunTexts, useSpeech } from '../messages/index.ts'
import { Button, ButtonLink } from '../ui/index.ts'
import type { Action } from './action.ts'
import type { usePerform } from './use-perform.ts'

type Props = Pick<ComponentProps<typeof Button>, 'size' | 'look' | 'tile' | 'offBy' | 'aria-label'> &
  ReturnType<typeof usePerform> & { action: Action }

export function ActionButton({ action, perform, busy, offBy, ...look }: Props) {
  const { locale } = useSpeech()
  const { label, off, target } = action
  const icon = look.size === 'small' ? {} : { icon: action.icon }
  if ('link' in target && off === null)
    return (
      <ButtonLink {...target.link} {...look} {...icon}>
        {label}
      </ButtonLink>
    )
  return (
    <Button
      {...look}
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
