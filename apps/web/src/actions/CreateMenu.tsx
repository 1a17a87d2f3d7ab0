import { useT } from '../messages/index.ts'
import { ActionMenu } from './ActionMenu.tsx'
import { createActions } from './other-actions.ts'
import { useActionContext } from './use-action-context.ts'
import { usePerform } from './use-perform.ts'

/** The menu of all ways to create a guest. `short`: show only the plus sign, for phones. */
export function CreateMenu({
  variant = 'plain',
  short = false,
}: {
  variant?: 'plain' | 'primary' | 'quiet'
  short?: boolean
}) {
  const t = useT()
  const context = useActionContext()
  const { perform } = usePerform()
  const label = t('actions:create')
  return (
    <ActionMenu
      label={label}
      {...(!short && { text: label })}
      icon="plus"
      variant={variant}
      actions={() => (context ? createActions(context) : [])}
      perform={perform}
    />
  )
}
