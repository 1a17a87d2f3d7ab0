import type { ComponentProps, ReactNode } from 'react'
import { useIsClusterAdmin } from '../../api/index.ts'
import { subjectNameOf, type Problem, useClusterId } from '../../cluster/index.ts'
import { RepairButton, useUsableRepairs } from '../../repairs/index.ts'
import { KeySavedButton } from './KeySavedButton.tsx'

type Props = {
  problem: Pick<Problem, 'rows'>
  variant: ComponentProps<typeof RepairButton>['variant']
  /** Shown where there is nothing that the user can do from here. */
  otherwise: ReactNode
}

/** The first repair of a problem. A group of findings only has one if it is the same for all of them. */
export function ProblemFixButton({ problem: { rows }, variant, otherwise }: Props) {
  const [row] = rows
  // A later one may be the forced way, which must not take the place of the first.
  const [first, last] = [row, rows.at(-1)].map((finding) =>
    finding?.resolvedAt === null ? finding.repairs?.slice(0, 1) : [],
  )
  const [repair] = useUsableRepairs(JSON.stringify(first) === JSON.stringify(last) ? first : [])
  const administers = useIsClusterAdmin(useClusterId())
  // One key at a time: the others stay in the row until they are confirmed too.
  const key = rows.find(
    (finding) => finding.fix === 'save-backup-key' && finding.onPurpose === null && finding.resolvedAt === null,
  )
  if (key && administers) return <KeySavedButton key={key.id} row={key} variant={variant} />
  return repair && row ? <RepairButton repair={repair} name={subjectNameOf(row)} variant={variant} /> : otherwise
}
