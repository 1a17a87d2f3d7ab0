import type { ReactNode } from 'react'
import { useSeesOnlyOwnGuests } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { tabsOfActivity } from '../../routes/index.ts'
import { PageHead, PageTabs } from '../../ui/index.ts'

type Props = { tab: 'all' | 'changes' | 'tasks' | 'versions'; lead?: ReactNode; aside?: ReactNode }

/**
 * The header of the four Activity tabs. For users who only see their own guests, each tab is a separate navigation
 * item.
 */
export function ActivityHead({ tab, lead, aside }: Props) {
  const t = useT()
  const cluster = useClusterId()
  if (useSeesOnlyOwnGuests(cluster)) return <PageHead title={t(`shell:tab-${tab}`)} lead={lead} aside={aside} />
  return (
    <>
      <PageHead title={t('shell:history')} />
      <PageTabs tabs={tabsOfActivity(t, cluster)} current={tab} />
      <div className="flex min-h-14 flex-wrap items-center justify-between gap-x-6 gap-y-2 py-2 text-sm text-ink-2">
        <div>{lead}</div>
        {aside}
      </div>
    </>
  )
}
