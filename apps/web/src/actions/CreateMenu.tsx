import { useT } from '../messages/index.ts'
import { ActionMenu } from './ActionMenu.tsx'
import { creationActions } from './other-actions.ts'
import { useActionContext } from './use-action-context.ts'
import { usePerformAction } from './use-perform-action.ts'

/** The menu of all ways to add a guest or a node. `short`: show only the plus sign, for phones. */
export function CreateMenu({
  variant = 'plain',
  short = false,
}: {
  variant?: 'plain' | 'primary' | 'quiet'
  short?: boolean
}) {
  const t = useT()
  const context = useActionContext()
  const { perform } = usePerformAction()
  const label = t('actions:create')
  return (
    <ActionMenu
      label={label}
      {...(!short && { text: label })}
      icon="plus"
      variant={variant}
      actions={() => (context ? creationActions(context) : [])}
      perform={perform}
    />
  )
}
