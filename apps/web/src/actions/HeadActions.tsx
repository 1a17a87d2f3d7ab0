import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import { useId } from 'react'
import { useOverdueShutdown } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { cleanText } from '../ui/index.ts'
import { type Action, type ActionContext, headerActionsOf } from './action.ts'
import { ActionButton } from './ActionButton.tsx'
import { ActionMenu } from './ActionMenu.tsx'
import { guestActions } from './guest-actions.ts'
import { nodeActions, storageActions } from './other-actions.ts'
import { useActionContext } from './use-action-context.ts'
import { usePerformAction } from './use-perform-action.ts'

function HeadActions({ name, list }: { name: string; list: (context: ActionContext) => Action[] }) {
  const t = useT()
  const id = useId()
  const context = useActionContext()
  const performer = usePerformAction()
  if (!context) return null
  const actions = list(context)
  const buttons = headerActionsOf(actions)
  const reasons = [...new Set(buttons.flatMap(({ off }) => off ?? []))]
  const labelsOf = (reason: string) => buttons.flatMap(({ off, label }) => (off === reason ? [label] : [])).join(' / ')
  return (
    <div className="grid gap-1 md:justify-items-end" role="group" aria-label={t('actions:all')}>
      <div className="grid grid-cols-4 gap-2 sm:flex sm:flex-wrap">
        {buttons.map((action) => (
          <ActionButton
            key={action.id}
            action={action}
            variant={action.head === 'fix' ? 'primary' : 'plain'}
            tile
            {...(action.off !== null && { offBy: `${id}${reasons.indexOf(action.off)}` })}
            {...performer}
          />
        ))}
        <ActionMenu
          label={t('actions:moreOf', { name: cleanText(name, 63).plain })}
          text={t('more')}
          tile
          actions={() => actions}
          perform={performer.perform}
        />
      </div>
      {reasons.map((reason, index) => (
        <span key={reason} className="text-xs text-ink-2" id={`${id}${index}`}>
          {t('actions:withReason', { what: labelsOf(reason), reason })}
        </span>
      ))}
    </div>
  )
}

export function GuestActions({ guest }: { guest: GuestRow }) {
  // Re-render the header when Force stop becomes available.
  useOverdueShutdown(guest.id)
  return <HeadActions name={guest.name ?? guest.id} list={(context) => guestActions(guest, context)} />
}

export const NodeActions = ({ node }: { node: NodeRow }) => (
  <HeadActions name={node.name} list={(context) => nodeActions(node, context)} />
)

export const StorageActions = ({ storage }: { storage: StorageRow }) => (
  <HeadActions name={storage.storage} list={(context) => storageActions(storage, context)} />
)
