import { type RunReply, uncheckedRequest } from '@steward/contracts'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { blockedBefore, toPlanSearch, translateRunMessage } from '../../../runs/index.ts'
import { ButtonLink } from '../../../ui/index.ts'

/** Leads from a way out back to the change that the user wanted in the first place. */
export function BackToBlocked({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const plan = blockedBefore(cluster, run)
  if (!plan) return null
  return (
    <p className="pb-4">
      <ButtonLink wrap {...paths.planRun(cluster, toPlanSearch(uncheckedRequest(plan)))}>
        {t('run:backToPlan', { title: translateRunMessage(t, plan.title) })}
      </ButtonLink>
    </p>
  )
}
