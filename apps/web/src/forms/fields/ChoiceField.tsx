import type { FormField } from '@steward/runbooks/forms'
import { type ComponentProps, type ReactNode, useEffect } from 'react'
import { useT } from '../../messages/index.ts'
import { translateRunMessage, WaysOut } from '../../runs/index.ts'
import { SelectField } from '../../ui/index.ts'
import type { Option } from './choices.ts'

/** Label, hint and error, which every kind of field shows. */
export type FieldFrameProps = { label: ReactNode; hint?: string; error: string | undefined }

export type ChoiceProps = {
  /** Why the options are not available yet, as opposed to there being none. */
  unread?: 'asking' | 'failedTitle' | undefined
  field: FormField
  waitsFor: 'vmid' | 'node' | null
  /** Whether a value is required. */
  isNeeded: boolean
  /** Preselect the first option, for lists in which any will do. */
  takesFirst?: boolean
  frame: FieldFrameProps
  options: readonly Option[]
  value: string
  onChange: (value: string) => void
  onFill: (value: string) => void
}

export function ChoiceField({
  field,
  isNeeded,
  takesFirst = false,
  waitsFor,
  frame,
  options,
  unread,
  value,
  onChange,
  onFill,
}: ChoiceProps) {
  const t = useT()
  const known = options.some((option) => option.value === value)
  const first = takesFirst && isNeeded ? options.find(({ off }) => !off)?.value : undefined
  // The chosen option may have gone, or no longer fit what was chosen before it.
  const instead = !known && options.length > 0 && value !== (first ?? '') ? (first ?? '') : null
  useEffect(() => {
    if (instead !== null) onFill(instead)
  }, [instead, value, onFill])
  // A setting that always has one of its values cannot be emptied.
  const hasValue = field.kind === 'choice' && (field.current ?? field.suggest) !== undefined
  const chosen = field.kind === 'choice' ? field.choices.find((choice) => choice.value === value) : undefined
  const help = chosen?.help === undefined ? frame.hint : translateRunMessage(t, { key: chosen.help })
  const hasNoStorage = field.kind === 'storage' && isNeeded && options.length === 0 && !unread && !waitsFor
  const select = (
    <SelectField
      {...frame}
      {...(help !== undefined && { hint: help })}
      {...(hasNoStorage && { hint: t('run:noStorage') })}
      value={known ? value : ''}
      onChange={({ target }) => onChange(target.value)}
    >
      {((!isNeeded && field.standard === null && !hasValue) || !known) && (
        <option value="">
          {unread
            ? t(`common:${unread}`)
            : field.none
              ? translateRunMessage(t, { key: field.none })
              : t(options.length > 0 ? 'run:choose' : waitsFor ? `run:noChoice-${waitsFor}` : 'run:noChoice')}
        </option>
      )}
      {options.map((option) => (
        <option key={option.value} value={option.value} disabled={option.off}>
          {option.label}
        </option>
      ))}
    </SelectField>
  )
  return hasNoStorage ? (
    <div>
      {select}
      <WaysOut ways={storageWays} place={{ isPage: true }} />
    </div>
  ) : (
    select
  )
}

const storageWays: ComponentProps<typeof WaysOut>['ways'] = [
  { kind: 'page', page: 'storages', id: null, label: { key: 'way.page-storages' } },
  { kind: 'form', runbook: 'storage-add', input: {}, label: { key: 'way.add-storage' } },
]
