import { useState } from 'react'
import { usePerformAction } from '../../actions/index.ts'
import { ClusterFrame, useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths, tabsOfUpdates, updateTabs, useTab } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, ButtonLink, Crumbs, PageHead, PageTabs, Section, Segmented, sortRows } from '../../ui/index.ts'
import { NodeTable } from './NodeTable.tsx'
import { PackageList } from './PackageList.tsx'
import { RepositoriesSection } from './RepositoriesSection.tsx'
import { UpdateHistory } from './UpdateHistory.tsx'
import type { GuestChoice } from './use-node-lines.ts'
import { describeEmptyUpdateList, type Updates, useUpdates } from './use-updates.ts'

const choices = ['migrate', 'shutdown'] as const

/** Available updates, their security fixes, and the run that installs them node after node. */
export function UpdatesPage() {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(updateTabs)
  const source = useNodes()
  const nodes = sortRows(
    source.rows.filter(({ ghost }) => !ghost),
    ({ name }) => name,
    false,
  )
  const found = useUpdates(nodes)
  const [choice, setChoice] = useState<GuestChoice>('migrate')
  const tabs = tabsOfUpdates(t, cluster).map((one) =>
    one.key === 'packages' ? { ...one, count: found.updates.length } : one,
  )
  const options = choices.map((value) => ({ value, label: t(`updates:guests-${value}`) }))
  return (
    <>
      <Head found={found} isLoading={source.isLoading || found.isLoading} choice={choice} />
      <PageTabs tabs={tabs} current={tab} />
      <ClusterFrame source={source}>
        {tab === 'available' && (
          <Section
            label={t('updates:nodes')}
            small={nodes.length > 1 && t('updates:inOrder')}
            action={
              nodes.length > 1 && (
                <Segmented label={t('updates:runningGuests')} value={choice} options={options} onChange={setChoice} />
              )
            }
          >
            <NodeTable nodes={nodes} found={found} choice={choice} />
          </Section>
        )}
        {tab === 'packages' && <PackageList found={found} />}
        {tab === 'repositories' &&
          nodes
            .filter(({ state }) => state === 'online')
            .map((node) => <RepositoriesSection key={node.id} node={node} named />)}
        {tab === 'history' && <UpdateHistory />}
      </ClusterFrame>
    </>
  )
}

function Head({ found, isLoading, choice }: { found: Updates; isLoading: boolean; choice: GuestChoice }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const { perform, busy } = usePerformAction()
  const { updates, news } = found
  const secure = updates.filter(({ name }) => news.found.get(name)?.fixes.length).length
  const count = new Set(updates.flatMap(({ nodes }) => nodes)).size
  const title = isLoading
    ? t('updates:checking')
    : count === 0
      ? describeEmptyUpdateList(found, t)
      : t('updates:nodesHave', { count })
  const packages = `${t('updates:count', { count: updates.length })}${secure > 0 ? t('updates:secure', { count: secure }) : ''}`
  // A node fetches its package lists by itself only once a day.
  const refresh = {
    label: t('updates:refresh'),
    target: { start: { runbook: 'packages-refresh', input: {} } },
  } as const
  return (
    <>
      <Crumbs label={t('updates:title')}>{t('updates:title')}</Crumbs>
      <PageHead
        title={title}
        lead={count > 0 ? packages : '\u00a0'}
        aside={
          <span className="inline-flex flex-wrap gap-2">
            {offered.has('packages-refresh') && (
              <Button busy={busy !== null} onClick={() => perform(refresh)}>
                {refresh.label}
              </Button>
            )}
            {offered.has('cluster-update') && (
              <ButtonLink
                variant={count > 0 ? 'primary' : 'plain'}
                {...paths.planRun(cluster, toPlanSearch({ runbook: 'cluster-update', input: { guests: choice } }))}
              >
                {t('updates:all')}
              </ButtonLink>
            )}
          </span>
        }
      />
    </>
  )
}
