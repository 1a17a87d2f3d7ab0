import { type RunbookId, uncheckedRequest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { type KeyboardEvent, useEffect, useId, useRef } from 'react'
import { useT } from '../messages/index.ts'
import { Button } from '../ui/index.ts'
import type { FormValues } from './form-context.ts'
import { RowForm } from './RowForm.tsx'
import { RowPlan } from './RowPlan.tsx'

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
  const formId = useId()
  const frame = useRef<HTMLDivElement>(null)
  useEffect(() => {
    frame.current?.querySelector<HTMLElement>('input, select, button')?.focus({ preventScroll: true })
    frame.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  const press = (event: KeyboardEvent) => {
    if (event.key === 'Escape') onClose()
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement) || event.nativeEvent.isComposing) return
    event.preventDefault()
    document.forms.namedItem(formId)?.requestSubmit()
  }
  const cancel = (
    <Button variant="quiet" onClick={onClose}>
      {t('cancel')}
    </Button>
  )
  return (
    <RowForm runbook={runbook} names={names} config={config ?? null} given={given} first={{}}>
      {({ fields, input, isTouched }) => (
        // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the fields inside
        <div
          ref={frame}
          onKeyDown={press}
          className="grid scroll-my-20 grid-cols-1 gap-x-7 gap-y-3 lg:grid-cols-[minmax(0,23rem)_minmax(0,1fr)]"
        >
          <div className="grid grid-cols-1 content-start gap-3">{fields}</div>
          <div className="grid grid-cols-1 content-start gap-3 border-line text-sm max-lg:border-t max-lg:pt-3 lg:border-s lg:ps-7">
            {input && (isTouched || !config) ? (
              <RowPlan
                runRequest={uncheckedRequest({ runbook, input })}
                {...{ label, formId, cancel }}
                startAt={undefined}
                onClose={() => {
                  onStarted?.(input)
                  onClose()
                }}
              />
            ) : (
              <>
                <p className="text-ink-3">{t(config ? 'guestSettings:noPlan' : 'storageSetup:noPlan')}</p>
                <p className="-ms-2">{cancel}</p>
              </>
            )}
          </div>
        </div>
      )}
    </RowForm>
  )
}
