import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { ButtonLink, Icon, WithRunStrings } from '../ui/index.ts'
import { guestFixRunFor } from './fixes.ts'
import { toPlanSearch } from './run-request.ts'
import { SuggestedRunLinks } from './SuggestedRunLinks.tsx'
import { useOfferedRunbooks } from './use-runs.ts'

/** `fixes`: the guide, and the rule where a finding names one. */
type Props = {
  fixes: readonly [guide: string, rule?: string]
  vmid: number
  snapshot?: string
  variant?: 'primary' | 'plain'
}

/** A link beside a guide to the plan that automates it. Renders nothing if the server has none. */
export function FixLink(props: Props) {
  return (
    <WithRunStrings>
      <Way {...props} />
    </WithRunStrings>
  )
}

function Way(props: Props) {
  const { fixes, vmid, snapshot, variant = 'plain' } = props
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const runRequest = fixes
    .flatMap((fix) => fix ?? [])
    .map((fix) => guestFixRunFor(fix, vmid, offered))
    .find((found) => found !== null)
  if (!runRequest)
    return (
      <SuggestedRunLinks fixes={fixes} about={{ vmid: String(vmid) }} {...(snapshot !== undefined && { snapshot })} />
    )
  return (
    <div className="flex flex-wrap items-center gap-2">
      <ButtonLink {...paths.planRun(cluster, toPlanSearch(runRequest))} variant={variant}>
        {t(`actions:${runRequest.act}`)}
        <Icon name="arrow" size={14} />
      </ButtonLink>
      {runRequest.act === 'rescue' && (
        <ButtonLink
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'guest-rescue', input: { vmid, after: 'start' } }))}
        >
          {t('actions:rescue-start')}
          <Icon name="arrow" size={14} />
        </ButtonLink>
      )}
    </div>
  )
}
