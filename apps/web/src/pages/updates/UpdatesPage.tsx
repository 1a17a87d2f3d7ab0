import { reachOf } from '@steward/verdicts'
import { ClusterFrame, useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { tabsOfUpdates, updateTabs, useTab } from '../../routes/index.ts'
import { PageTabs, sortRows } from '../../ui/index.ts'
import { LastApplicationUpdates, leftOutRows, useApplicationList, WaitingApplications } from '../applications/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { GuestPackageLinks, LastGuestUpdates, OtherGuests, useGuestUpdateList } from '../guest-updates/index.ts'
import { PackageList } from './PackageList.tsx'
import { RepositoriesSection } from './RepositoriesSection.tsx'
import { UpdateHistory } from './UpdateHistory.tsx'
import { UpdatesHead } from './UpdatesHead.tsx'
import { UpdatesTable } from './UpdatesTable.tsx'
import { useNodeSelection } from './use-node-selection.ts'
import { useUpdates } from './use-updates.ts'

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
  const applications = useApplicationList()
  const selection = useNodeSelection(nodes, found)
  const inGuests = guests.waiting.reduce((sum, { count }) => sum + (count?.packages ?? 0), 0)
  const tabs = tabsOfUpdates(t, cluster).map((candidate) =>
    candidate.key === 'packages' ? { ...candidate, count: found.updates.length + inGuests } : candidate,
  )
  return (
    <>
      <UpdatesHead
        found={found}
        guests={guests}
        applications={applications}
        isLoading={source.isLoading || found.isLoading || guests.isLoading || applications.isLoading}
        selection={selection}
      />
      <PageTabs tabs={tabs} current={tab} />
      <ClusterFrame source={source}>
        {tab === 'available' && <ObjectProblems rows={found.repositoryProblems} />}
        {tab === 'available' && (
          <UpdatesTable
            nodes={nodes}
            found={found}
            selection={selection}
            guests={guests}
            onSelectAll={applications.selectAll}
          />
        )}
        {tab === 'available' && !applications.isLoading && (
          <>
            <WaitingApplications list={applications} />
            <OtherGuests list={guests} more={leftOutRows(applications, cluster, t)} />
          </>
        )}
        {tab === 'packages' && <PackageList found={found} />}
        {tab === 'packages' && <GuestPackageLinks list={guests} />}
        {tab === 'repositories' &&
          nodes
            .filter((row) => reachOf(row).isMember)
            .map((node) => <RepositoriesSection key={node.id} node={node} named />)}
        {tab === 'history' && <LastGuestUpdates list={guests} />}
        {tab === 'history' && <LastApplicationUpdates list={applications} />}
        {tab === 'history' && <UpdateHistory />}
      </ClusterFrame>
    </>
  )
}
