import { type RunbookId, type RunPlan, uncheckedRequest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useCallback, useState } from 'react'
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
  const [read, setRead] = useState<ReadValues>({})
  const onPlan = useCallback((next: RunPlan | null) => {
    setPlan(next)
    const values = next?.steps.flatMap(({ change }) => change).map(({ what, from }) => [what, from] as const) ?? []
    setRead((earlier) => ({ ...earlier, ...Object.fromEntries(values) }))
  }, [])
  return (
    <RowForm
      runbook={runbook}
      names={names}
      config={config ? withValuesOf(read, config) : null}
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
                onPlan={onPlan}
                {...frame}
                onClose={() => {
                  onStarted?.(input)
                  onClose()
                }}
              />
            ) : (
              <>
                <p className="text-ink-3">
                  {t(config && changes.length > 0 ? 'guestSettings:noPlan' : 'storageSetup:noPlan')}
                </p>
                <p className="-ms-2">{frame.cancel}</p>
              </>
            )
          }
        </EditorFrame>
      )}
    </RowForm>
  )
}

type ReadValues = Readonly<Record<string, string | null>>

/** The plan has read the settings that it overwrites later than the page. */
function withValuesOf(read: ReadValues, config: ConfigValues): ConfigValues {
  const values = { ...config }
  for (const [what, from] of Object.entries(read))
    if (from === null) delete values[what]
    else values[what] = from
  return values
}
