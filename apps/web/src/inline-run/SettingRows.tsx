import type { RunbookId } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { ReactNode } from 'react'
import { useT } from '../messages/index.ts'
import { useOfferedRunbooks } from '../runs/index.ts'
import { UntrustedText } from '../ui/index.ts'
import { InlineRun } from './InlineRun.tsx'
import { useOpenEditor } from './use-open-editor.ts'

type SettingRow = {
  key: string
  label: string
  value: ReactNode
  /** PVE's name of the setting. */
  code?: string | undefined
  /** The runbook's fields that edit it. */
  fields?: readonly string[] | null | undefined
}
type Props = {
  runbook: RunbookId
  config: ConfigValues
  given?: Readonly<Record<string, string>>
  rows: readonly SettingRow[]
  onClose?: () => void
}

/** Settings that one runbook edits, each in its own row. */
export function SettingRows({ rows, onClose, ...form }: Props) {
  const t = useT()
  const mayEdit = useOfferedRunbooks().has(form.runbook)
  const { open, setOpen, close } = useOpenEditor()
  return (
    <ul className="text-sm">
      {rows.map(({ key, label, value, code, fields }) =>
        fields && open === key ? (
          <li key={key}>
            <InlineRun
              {...form}
              title={label}
              names={fields}
              label={t('guestSettings:apply')}
              onClose={() => {
                close()
                onClose?.()
              }}
            />
          </li>
        ) : (
          <li
            key={key}
            className="grid min-h-10 grid-cols-[6.5rem_minmax(0,1fr)_auto] items-center gap-x-4 border-t border-line py-1 first:border-t-0 md:grid-cols-[10rem_minmax(0,1fr)_8rem_3rem] touch:min-h-12"
          >
            <span className="wrap-anywhere text-ink-3">
              <UntrustedText text={label} max={60} />
            </span>
            <span className="wrap-anywhere">{value}</span>
            <code className="truncate font-mono text-xs text-ink-3 max-md:hidden">{code}</code>
            {fields && mayEdit && (
              <button
                type="button"
                data-edit={key}
                className="tap cursor-pointer text-end link-action"
                aria-label={t('guestSettings:verbOf', { verb: t('storage:edit'), label })}
                onClick={() => setOpen(key)}
              >
                {t('storage:edit')}
              </button>
            )}
          </li>
        ),
      )}
    </ul>
  )
}
