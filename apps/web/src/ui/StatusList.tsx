import type { ReactNode } from 'react'
import { StatusIcon, type StatusIconName } from './graphics/StatusIcon.tsx'

/** A list of short statements, each with a status icon. */
export const StatusList = ({ children }: { children: ReactNode }) => (
  <ul className="text-sm leading-[1.4]">{children}</ul>
)

export function StatusListItem({
  mark,
  small,
  children,
}: {
  mark: StatusIconName
  small?: ReactNode
  children: ReactNode
}) {
  return (
    <li className="grid grid-cols-[1.25rem_minmax(0,1fr)] border-t border-line py-2 *:[svg]:mt-1">
      <StatusIcon name={mark} />
      <span className="wrap-anywhere">
        {children}
        {small !== undefined && <span className="block text-xs text-ink-3">{small}</span>}
      </span>
    </li>
  )
}
