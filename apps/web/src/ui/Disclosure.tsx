import { type ReactNode, useState } from 'react'

type Props = { summary: ReactNode; open?: boolean; children: ReactNode }

/** A collapsible section whose content is rendered only when it is open. */
export function Disclosure({ summary, open = false, children }: Props) {
  const [isOpen, setOpen] = useState(open)
  const [wasAsked, setAsked] = useState(open)
  if (open !== wasAsked) {
    setAsked(open)
    if (open) setOpen(true)
  }
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="min-h-6 cursor-pointer text-sm touch:py-3">{summary}</summary>
      {isOpen && <div className="grid gap-2 pt-2">{children}</div>}
    </details>
  )
}
