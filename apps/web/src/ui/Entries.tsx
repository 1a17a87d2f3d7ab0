import type { ReactNode } from 'react'

/** A list of short entries, separated by thin lines. */
export function Entries({ children }: { children: ReactNode }) {
  return <ul>{children}</ul>
}

type Props = {
  /** Shown on the right: a short status, or the entry's one action. */
  aside?: ReactNode
  /** Content that needs the whole width. */
  below?: ReactNode
  children: ReactNode
}

export function Entry({ aside, below, children }: Props) {
  return (
    <li className="flex flex-wrap items-start justify-between gap-x-4 gap-y-2 border-t border-line py-3 first:border-t-0 first:pt-0">
      <div className="min-w-0 flex-[1_1_12rem]">{children}</div>
      {aside}
      {below !== undefined && <div className="min-w-0 basis-full">{below}</div>}
    </li>
  )
}
