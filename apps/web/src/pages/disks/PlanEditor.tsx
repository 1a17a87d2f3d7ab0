import type { RunPlan } from '@steward/contracts'
import { type ReactNode, useState } from 'react'
import { EditorFrame, RowPlan } from '../../row-editor/index.ts'
import { PlanComparison, type RunRequest } from '../../runs/index.ts'

/** `request` is null until the fields are complete. */
type Props = { request: RunRequest | null; label: string; children: ReactNode; onClose: () => void }

/** An open row whose choices come from the node's disks, which a runbook's form does not know. */
export function PlanEditor({ request, label, children, onClose }: Props) {
  const [plan, setPlan] = useState<RunPlan | null>(null)
  return (
    <EditorFrame fields={children} comparison={plan?.comparison && <PlanComparison plan={plan} />} onClose={onClose}>
      {(frame) =>
        request ? (
          <RowPlan runRequest={request} label={label} onPlan={setPlan} onClose={onClose} {...frame} />
        ) : (
          <p className="-ms-2">{frame.cancel}</p>
        )
      }
    </EditorFrame>
  )
}
