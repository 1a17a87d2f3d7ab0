import { useLocation } from '@tanstack/react-router'
import { useMemo, useState } from 'react'

// Keyed by history entry rather than URL, because the same URL may legitimately open a new plan later.
const nameOf = (entry: string) => `started ${entry}`

/**
 * The run that was started from this entry of the browser's history, for users who press Back: the plan would be made
 * again, and its checks would fail because of what the run has done. `keep` writes it down, `forget` asks for a new
 * plan.
 */
export function useRunOfHistoryEntry() {
  const entry = useLocation({ select: ({ state }) => state.__TSR_key ?? '' })
  // Read once per entry, so that the plan stays until the page of its run opens.
  const run = useMemo(() => Number(sessionStorage.getItem(nameOf(entry))) || null, [entry])
  const [forgotten, setForgotten] = useState<string | null>(null)
  return {
    run: forgotten === entry ? null : run,
    keep: (id: number) => sessionStorage.setItem(nameOf(entry), String(id)),
    forget: () => {
      sessionStorage.removeItem(nameOf(entry))
      setForgotten(entry)
    },
  }
}
