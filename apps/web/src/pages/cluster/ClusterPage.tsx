import type { ClusterStatus } from '@steward/contracts'
import { resourcesOn, useCluster, useClusterId, useNodes, QueryBoundary } from '../../cluster/index.ts'
import { loadQuorumStrings, useT } from '../../messages/index.ts'
import { type ClusterTab, clusterTabs, tabsOfCluster, useTab } from '../../routes/index.ts'
import { WithLazyStrings, Loading, PageHead, PageTabs } from '../../ui/index.ts'
import { LazyFirewallTab } from '../firewall/index.ts'
import { HealthTab } from '../health/index.ts'
import { PowerPage } from '../power/index.ts'
import { QuorumHead, QuorumTab } from '../quorum/index.ts'
import { ResourceHead, ResourceLists } from '../resources/index.ts'
import { UsersPage } from '../users/index.ts'
import { HaTab } from './HaTab.tsx'
import { OptionsSection } from './OptionsSection.tsx'
import { VersionsSection } from './VersionsSection.tsx'

export function ClusterPage() {
  const tab = useTab(clusterTabs)
  if (tab === 'power') return <PowerPage />
  return tab === 'users' ? <UsersPage /> : <Page tab={tab} />
}

function Page({ tab }: { tab: ClusterTab }) {
  const t = useT()
  const cluster = useClusterId()
  const { clusterStatus, error, again } = useCluster({ againMs: 15_000 })
  const [firstList] = resourcesOn(`cluster/${tab}`)
  if (!clusterStatus)
    return (
      <>
        {error && <PageHead title={t('cluster:title')} />}
        <QueryBoundary query={{ data: undefined, error, refetch: again }} rows={6} />
      </>
    )
  return (
    <WithLazyStrings load={loadQuorumStrings} fallback={<Loading rows={6} />}>
      {firstList ? (
        <ResourceHead kind={firstList} page={t('cluster:title')} />
      ) : (
        <QuorumHead clusterStatus={clusterStatus} />
      )}
      <PageTabs tabs={tabsOfCluster(t, cluster)} current={tab} />
      <Tab tab={tab} clusterStatus={clusterStatus} />
      {firstList && tab !== 'ha' && tab !== 'firewall' && <ResourceLists page={`cluster/${tab}`} />}
    </WithLazyStrings>
  )
}

function Tab({ tab, clusterStatus }: { tab: ClusterTab; clusterStatus: ClusterStatus }) {
  const isOld = useNodes().isStale || clusterStatus.connection.state !== 'connected'
  switch (tab) {
    case 'quorum':
      return (
        <div className={isOld ? 'text-ink-3' : undefined}>
          <QuorumTab clusterStatus={clusterStatus} />
        </div>
      )
    case 'health':
      return (
        <HealthTab>
          <VersionsSection />
        </HealthTab>
      )
    case 'ha':
      return <HaTab />
    case 'options':
      return <OptionsSection name={clusterStatus.name} />
    case 'firewall':
      return <LazyFirewallTab scope="datacenter" />
    default:
      return null
  }
}
