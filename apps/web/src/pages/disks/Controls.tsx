import type { RunbookId } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { buttonClass, Menu } from '../../ui/index.ts'
import type { TabContext } from './tab-context.ts'

/** It either opens a form in its row, or acts. Without `emphasis`, it is in the menu. */
export type RowAction = {
  key: string
  runbook: RunbookId
  label: string
  emphasis?: 'link' | 'button' | false
  form?: ReactNode
  onChoose?: () => void
}

type Props = { name: string; actions: readonly RowAction[]; editor: TabContext['editor'] }

/** A row's most likely verb, and a menu with the others. */
export function Controls({ name, actions, editor }: Props) {
  const t = useT()
  const offered = useOfferedRunbooks()
  const items = actions
    .filter(({ runbook, key }) => offered.has(runbook) && key !== editor.open)
    .map((action) => ({ onChoose: () => editor.setOpen(action.key), ...action }))
  const isOpen = actions.some(({ key }) => key === editor.open)
  const verb = isOpen ? undefined : items.find(({ emphasis }) => emphasis)
  const others = items.filter((item) => item !== verb)
  const named = (label: string) => t('guestSettings:verbOf', { verb: label, label: name })
  return (
    <div className="flex min-h-6.5 items-center justify-end gap-2 touch:gap-4">
      {verb && (
        <button
          type="button"
          data-edit={verb.key}
          className={
            verb.emphasis === 'button' ? buttonClass({ size: 'small' }) : 'tap link-action cursor-pointer text-end'
          }
          aria-label={named(verb.label)}
          onClick={verb.onChoose}
        >
          {verb.label}
        </button>
      )}
      {others.length > 0 && <Menu size="small" label={named(t('more'))} groups={() => [{ items: others }]} />}
      {others.length === 0 && <span className="w-6.5 shrink-0 max-lg:hidden" />}
    </div>
  )
}

export function OpenForm({ name, actions, editor }: Props) {
  const t = useT()
  const open = actions.find(({ key }) => key === editor.open)
  if (!open) return null
  return (
    <div
      role="group"
      aria-label={t('guestSettings:verbOf', { verb: open.label, label: name })}
      className="border-t border-line py-4"
    >
      {open.form}
    </div>
  )
}
