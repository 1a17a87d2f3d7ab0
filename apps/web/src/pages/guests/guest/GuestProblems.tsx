import type { GuestRow } from '@steward/contracts'
import { useFindingsBySubject, isStuckShutdown } from '../../../cluster/index.ts'
import { ObjectProblems } from '../../findings/index.ts'

export function GuestProblems({ guest }: { guest: GuestRow }) {
  const findings = useFindingsBySubject().guest(guest)
  return (
    <div className="pt-2.5 empty:hidden">
      {/* The head already says that the shutdown hangs, and has the button that ends it. */}
      <ObjectProblems rows={findings.filter((row) => !isStuckShutdown(row))} />
    </div>
  )
}
