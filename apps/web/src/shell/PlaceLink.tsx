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

/** A link of the navigation. The router would mark it by its address, but a place has many addresses. */
export const PlaceLink = createLink(Anchor)
