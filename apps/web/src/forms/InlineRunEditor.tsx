import { type RunbookId, type RunPlan, uncheckedRequest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useState } from 'react'
import { useT } from '../messages/index.ts'
import { EditorFrame, RowPlan } from '../row-editor/index.ts'
import { cx } from '../ui/index.ts'
import type { FormValues } from './form-context.ts'
import { RowForm, type RowFormState } from './RowForm.tsx'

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
        <EditorFrame fields={fields} comparison={config && <BeforeAndAfter changes={changes} />} onClose={onClose}>
          {(frame) =>
            input && (isTouched || !config) ? (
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

function BeforeAndAfter({ changes }: Pick<RowFormState, 'changes'>) {
  const t = useT()
  return (
    <table className="w-full table-fixed wrap-anywhere [&_:is(th,td)]:py-1.5 [&_:is(th,td)]:pe-2 [&_th]:text-start [&_th]:font-normal">
      <thead className="text-xs text-ink-3">
        <tr>
          {(['setting', 'before', 'after'] as const).map((key) => (
            <th key={key} scope="col">
              {t(`resources:${key}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {changes.map(({ label, before, after }) => (
          <tr key={label} className={cx('border-t border-line', before === after && 'max-lg:hidden')}>
            <th scope="row">{label}</th>
            <td className="text-ink-3">{before}</td>
            <td className={before === after ? 'text-ink-3' : 'font-semibold'}>{after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
