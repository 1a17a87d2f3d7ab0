import type { GuestRow, NodeRow } from '@steward/contracts'
import { useOverdueShutdown } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { cleanText, cx } from '../ui/index.ts'
import { type Action, type ActionContext, headerActionsOf } from './action.ts'
import { ActionButton } from './ActionButton.tsx'
import { ActionMenu } from './ActionMenu.tsx'
import { guestActions, plainGuestName } from './guest-actions.ts'
import { nodeActions } from './other-actions.ts'
import { useActionContext } from './use-action-context.ts'
import { usePerformAction } from './use-perform-action.ts'

type Props = { name: string; list: (context: ActionContext) => Action[]; menuOnly?: boolean }

const alwaysShown = new Set(['start', 'resume', 'clone'])

function RowActions({ name, list, menuOnly = false }: Props) {
  const t = useT()
  const context = useActionContext()
  const performer = usePerformAction()
  if (!context) return <span className="inline-block size-6.5 align-middle" />
  const actions = list(context)
  const [first] = menuOnly ? [] : headerActionsOf(actions)
  const isConsole = first?.id === 'console' || first?.id === 'shell'
  return (
    <span className="inline-flex items-center justify-end gap-1.5 align-middle max-sm:gap-4">
      {first?.off === null && (isConsole || first.head === 'fix' || alwaysShown.has(first.id)) && (
        <span
          className={cx(
            'flex',
            isConsole && 'opacity-0 focus-within:opacity-100 in-[tr:hover]:opacity-100 touch:hidden',
          )}
        >
          <ActionButton action={first} size="small" aria-label={`${first.label} ${name}`} {...performer} />
        </span>
      )}
      <ActionMenu
        size="small"
        label={t('actions:moreOf', { name })}
        actions={() => actions}
        perform={performer.perform}
      />
    </span>
  )
}

type GuestProps = {
  guest: GuestRow
  menuOnly?: boolean
  /** Why the guest cannot be removed, if the list knows a reason that the guest's row does not show. */
  whyKept?: string | null
}

/** In a list: the one action that the guest's state calls for, and its menu. */
export function GuestRowActions({ guest, menuOnly = false, whyKept = null }: GuestProps) {
  // Re-render the row when Force stop becomes available.
  useOverdueShutdown(guest.id)
  const list = (context: ActionContext) =>
    guestActions(guest, context).map((action) =>
      action.id === 'delete' ? { ...action, off: action.off ?? whyKept } : action,
    )
  return <RowActions name={plainGuestName(guest)} list={list} menuOnly={menuOnly} />
}

export const NodeRowActions = ({ node }: { node: NodeRow }) => (
  <RowActions name={cleanText(node.name, 63).plain} list={(context) => nodeActions(node, context)} />
)
