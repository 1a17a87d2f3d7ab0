import { type RunbookId, type RunPlan, uncheckedRequest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useState } from 'react'
import { useT } from '../messages/index.ts'
import { BeforeAndAfter, EditorFrame, RowPlan } from '../row-editor/index.ts'
import { PlanComparison } from '../runs/index.ts'
import type { FormValues } from './form-context.ts'
import { RowForm } from './RowForm.tsx'

export type InlineRunEditorProps = {
  runbook: RunbookId
  /** The fields to show; by default all. */
  names?: readonly string[]
  /** The current settings, for a form that edits them. Without them, the form adds something. */
  config?: ConfigValues
  /** Fixed values that have no field. */
  given?: FormValues
  /** The text of the button that starts the run. */
  label: string
  onStarted?: (input: Readonly<Record<string, unknown>>) => void
  onClose: () => void
}

/** A runbook's fields, and beside them the resulting plan with its button. */
export function InlineRunEditor({
  runbook,
  names,
  config,
  given = {},
  label,
  onStarted,
  onClose,
}: InlineRunEditorProps) {
  const t = useT()
  const [plan, setPlan] = useState<RunPlan | null>(null)
  return (
    <RowForm
      runbook={runbook}
      names={names}
      config={config ? withValuesOf(plan, config) : null}
      given={given}
      first={{}}
    >
      {({ fields, input, isTouched, changes }) => (
        <EditorFrame
          fields={fields}
          comparison={
            input && plan?.comparison ? (
              <PlanComparison plan={plan} />
            ) : (
              config && changes.length > 0 && <BeforeAndAfter changes={changes} />
            )
          }
          onClose={onClose}
        >
          {(frame) =>
            input && (isTouched || !config || changes.length === 0) ? (
              <RowPlan
                runRequest={uncheckedRequest({ runbook, input })}
                label={label}
                onPlan={setPlan}
                {...frame}
                onClose={() => {
                  onStarted?.(input)
                  onClose()
                }}
              />
            ) : (
              <>
                <p className="text-ink-3">{t(config ? 'guestSettings:noPlan' : 'storageSetup:noPlan')}</p>
                <p className="-ms-2">{frame.cancel}</p>
              </>
            )
          }
        </EditorFrame>
      )}
    </RowForm>
  )
}

/** The plan has read the settings that it overwrites later than the page. */
function withValuesOf(plan: RunPlan | null, config: ConfigValues): ConfigValues {
  const values = { ...config }
  for (const { what, from } of plan?.steps.flatMap(({ change }) => change) ?? [])
    if (from === null) delete values[what]
    else values[what] = from
  return values
}
