import { createLink } from '@tanstack/react-router'
import type { ComponentProps } from 'react'

type Props = ComponentProps<'a'> & { isCurrent: boolean }

function Anchor({ isCurrent, children, ...rest }: Props) {
  return (
    <a {...rest} aria-current={isCurrent ? 'page' : undefined}>
      {children}
    </a>
  )
}

/** A navigation link. The router would highlight it by exact URL, but one item covers many URLs. */
export const NavItemLink = createLink(Anchor)
