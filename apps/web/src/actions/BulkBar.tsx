import { useT } from '../messages/index.ts'
import { maxBulkGuests } from '../runs/index.ts'
import { Button, IconButton } from '../ui/index.ts'
import { ActionMenu } from './ActionMenu.tsx'
import { bulkActions } from './guest-actions.ts'
import { useActionContext } from './use-action-context.ts'
import { usePerformAction } from './use-perform-action.ts'

type Props = { chosen: readonly string[]; hidden: number; onClear: () => void }

/** The actions for all selected guests. Each opens a plan. */
export function BulkBar({ chosen, hidden, onClear }: Props) {
  const t = useT()
  const context = useActionContext()
  const { perform } = usePerformAction()
  const tooMany = chosen.length > maxBulkGuests ? t('run:tooMany', { max: maxBulkGuests }) : null
  const all = context ? bulkActions(chosen.map(Number), context) : []
  const actions = all.map((action) => ({ ...action, off: tooMany ?? action.off }))
  return (
    <div
      className="sticky bottom-4 z-4 mx-auto mt-4 flex w-fit max-w-full flex-wrap items-center gap-x-4 gap-y-2 rounded-lg bg-ink px-4 py-2 text-sm text-on-ink shadow-pop max-lg:bottom-18 max-sm:w-full max-sm:justify-between max-sm:gap-y-0"
      role="group"
      aria-label={t('actions:all')}
    >
      <span aria-live="polite">
        {t('run:selected', { count: chosen.length })}
        {hidden > 0 && <span className="text-on-ink/78"> · {t('run:hiddenSelected', { count: hidden })}</span>}
        {tooMany !== null && <span className="text-on-ink/78"> · {tooMany}</span>}
      </span>
      <span className="flex flex-wrap max-sm:order-last max-sm:w-full max-sm:justify-between max-sm:*:px-0">
        {actions
          .filter(({ head }) => head !== undefined)
          .map((action) => (
            <Button
              key={action.id}
              variant="onInk"
              icon={action.icon}
              aria-disabled={action.off !== null || undefined}
              onClick={() => action.off === null && perform(action)}
            >
              {action.label}
            </Button>
          ))}
        <ActionMenu
          variant="onInk"
          label={t('run:moreActions')}
          text={t('more')}
          actions={() => actions}
          perform={perform}
        />
      </span>
      <IconButton variant="onInk" icon="x" label={t('run:selectNone')} onClick={onClear} />
    </div>
  )
}
