import { type GuestRow, uncheckedRequest } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useEffect, useRef, useState } from 'react'
import { serverNow } from '../../../api/index.ts'
import { formatClock } from '../../../format/index.ts'
import { RowForm, type RowFormState } from '../../../forms/index.ts'
import type { SettingEdit } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import { RowPlan, useEditorControls } from '../../../row-editor/index.ts'
import { nextNight } from '../../../runs/index.ts'
import { cx, UntrustedText, RadioField } from '../../../ui/index.ts'
import { CapacityImpact } from './CapacityImpact.tsx'
import { useMayRun } from './use-guest.ts'

type Props = {
  guest: GuestRow
  config: ConfigValues
  edit: SettingEdit
  value: string | undefined
  onClose: () => void
}

/** The content of an open settings row: its fields, and beside them the resulting plan. */
export function RowEditor(props: Props) {
  const { guest, config, edit, value = '' } = props
  const { runbook, fields, given, first = {} } = edit
  if (fields?.length === 0) {
    const shown = (
      <p className="wrap-anywhere lg:pt-2">
        <UntrustedText text={value} max={300} />
      </p>
    )
    return <Columns {...props} fields={shown} input={{ vmid: guest.vmid, ...given }} isTouched />
  }
  return (
    <RowForm
      runbook={runbook}
      names={fields}
      config={{ ...config, ...edit.lines }}
      given={{ vmid: guest.id, ...given }}
      first={first}
    >
      {(state) => <Columns {...props} {...state} />}
    </RowForm>
  )
}

const moments = ['pending', 'tonight', 'now'] as const
type Moment = (typeof moments)[number]

function Columns({ guest, config, edit, fields, input, isTouched, onClose }: Props & Omit<RowFormState, 'changes'>) {
  const t = useT()
  const { formId, press, cancel } = useEditorControls(onClose)
  const column = useRef<HTMLDivElement>(null)
  const mayReboot = useMayRun()('guest-power') && edit.mayWait === true && guest.state === 'running'
  const [chosen, choose] = useState<Moment>('pending')
  const [night] = useState(() => nextNight(serverNow()))
  const moment = mayReboot ? chosen : 'pending'
  const time = formatClock(night.from)
  useEffect(() => {
    const row = column.current?.parentElement
    const field = row?.querySelector<HTMLElement>('input, select, textarea, button')
    field?.focus({ preventScroll: true })
    if (field instanceof HTMLInputElement) field.select()
    row?.scrollIntoView({ block: 'nearest' })
  }, [])
  const requested = isTouched || edit.adds ? input : null
  const label =
    moment === 'pending' ? (edit.button ?? t('guestSettings:apply')) : t(`guestSettings:apply-${moment}`, { time })
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the fields inside
    <div ref={column} className="contents" onKeyDown={press}>
      <div
        className={cx(
          'grid grid-cols-1 content-start gap-3',
          // The row's label already names a single field.
          edit.fields?.length === 1 && '[&_label[for]]:sr-only [&_legend]:sr-only',
        )}
      >
        {fields}
        <CapacityImpact guest={guest} config={config} edit={edit} input={requested} />
        {mayReboot && (
          <div role="radiogroup" aria-label={t('guestSettings:when')}>
            {moments.map((candidate) => (
              <RadioField
                key={candidate}
                name={`${formId}when`}
                label={t(`guestSettings:when-${candidate}`, { time })}
                checked={candidate === chosen}
                onChange={() => choose(candidate)}
              />
            ))}
          </div>
        )}
      </div>
      <div className="grid grid-cols-1 content-start gap-3 border-line max-lg:border-t max-lg:pt-3 lg:ms-3 lg:border-s lg:ps-7">
        {requested ? (
          <RowPlan
            runRequest={uncheckedRequest({
              runbook: edit.runbook,
              input: { ...requested, ...(moment !== 'pending' && { reboot: true }) },
            })}
            {...{ label, formId, cancel, onClose }}
            startAt={moment === 'tonight' ? night : undefined}
          />
        ) : (
          <>
            <p className="text-ink-3 lg:pt-2">{t('guestSettings:noPlan')}</p>
            <p className="-ms-2">{cancel}</p>
          </>
        )}
      </div>
    </div>
  )
}
