import { useState } from 'react'
import { ClusterFrame, useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { tabsOfUpdates, updateTabs, useTab } from '../../routes/index.ts'
import { PageTabs, Section, Segmented, sortRows } from '../../ui/index.ts'
import { GuestPackageLinks, GuestUpdatesSection, LastGuestUpdates, useGuestUpdateList } from '../guest-updates/index.ts'
import { NodeTable } from './NodeTable.tsx'
import { PackageList } from './PackageList.tsx'
import { RepositoriesSection } from './RepositoriesSection.tsx'
import { UpdateHistory } from './UpdateHistory.tsx'
import { UpdatesHead } from './UpdatesHead.tsx'
import type { GuestChoice } from './use-node-lines.ts'
import { useUpdates } from './use-updates.ts'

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
  const guests = useGuestUpdateList()
  const [choice, setChoice] = useState<GuestChoice>('migrate')
  const inGuests = guests.waiting.reduce((sum, { count }) => sum + (count?.packages ?? 0), 0)
  const tabs = tabsOfUpdates(t, cluster).map((one) =>
    one.key === 'packages' ? { ...one, count: found.updates.length + inGuests } : one,
  )
  const options = choices.map((value) => ({ value, label: t(`updates:guests-${value}`) }))
  return (
    <>
      <UpdatesHead
        found={found}
        guests={guests}
        isLoading={source.isLoading || found.isLoading || guests.isLoading}
        choice={choice}
      />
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
        {tab === 'available' && <GuestUpdatesSection list={guests} />}
        {tab === 'packages' && <PackageList found={found} />}
        {tab === 'packages' && <GuestPackageLinks list={guests} />}
        {tab === 'repositories' &&
          nodes
            .filter(({ state }) => state === 'online')
            .map((node) => <RepositoriesSection key={node.id} node={node} named />)}
        {tab === 'history' && <LastGuestUpdates list={guests} />}
        {tab === 'history' && <UpdateHistory />}
      </ClusterFrame>
    </>
  )
}
