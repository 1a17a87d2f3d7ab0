import type { NodeRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { PveLinks } from '../../actions/index.ts'
import { pveQuery } from '../../api/index.ts'
import { ClusterFrame, useClusterId, useNodes, useFindingsBySubject, unknownReasonLabel } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { HistorySection } from '../../history/index.ts'
import { useT } from '../../messages/index.ts'
import { NotesSection } from '../../notes/index.ts'
import { type NodeTab, nodeTabs, paths, tabsOfNode, useTab, useUrlSearch } from '../../routes/index.ts'
import {
  EmptyState,
  sanitizeInlineName,
  PageHead,
  type PageTab,
  PageTabs,
  Section,
  TabRows,
  UnknownValue,
} from '../../ui/index.ts'
import { LazyDisksTab } from '../disks/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { LazyFirewallTab } from '../firewall/index.ts'
import { NodeLog } from '../node-log/index.ts'
import { SpaceSummary } from '../space/index.ts'
import { NodeUpdates } from '../updates/index.ts'
import { CertificatesSection } from './CertificatesSection.tsx'
import { LostNode } from './LostNode.tsx'
import { NetworkSection } from './NetworkSection.tsx'
import { NodeGuests } from './NodeGuests.tsx'
import { NodeHead } from './NodeHead.tsx'
import { NodeKeyMetrics } from './NodeKeyMetrics.tsx'
import { NodeTasks } from './NodeTasks.tsx'
import { SavedSettingsSection } from './SavedSettings.tsx'
import { ServicesSection } from './ServicesSection.tsx'
import { SoftwareSection } from './SoftwareSection.tsx'
import { NodeCharts } from './usage/NodeCharts.tsx'
import { type NodeQueries, useNodeQueries } from './use-node-queries.ts'
import { SystemSettings } from './SystemSettings.tsx'

export function NodePage() {
  const t = useT()
  const cluster = useClusterId()
  const { node: name = '' } = useParams({ strict: false })
  const nodes = useNodes()
  const node = nodes.rows.find((other) => other.name === name)
  if (node) return <OneNode key={node.id} node={node} />
  const said = t('node:missing', { node: sanitizeInlineName(name) })
  return (
    <>
      <PageHead title={nodes.isLoading || nodes.error ? sanitizeInlineName(name) : said} />
      <ClusterFrame source={nodes}>
        <EmptyState
          title={said}
          action={
            <Link {...paths.nodes(cluster)} className="link">
              {t('node:toNodes')}
            </Link>
          }
        >
          {t('node:missingWhy')}
        </EmptyState>
      </ClusterFrame>
    </>
  )
}

function NodeNotes({ node: { name } }: { node: NodeRow }) {
  const config = useQuery({
    ...pveQuery(useClusterId(), 'nodeConfig', { node: name }),
    retry: false,
  })
  if (!config.data) return null
  return (
    <NotesSection
      of={{ runbook: 'node-notes', node: name }}
      notes={config.data.data.description ?? ''}
      onChanged={() => void config.refetch()}
    />
  )
}

function OneNode({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(nodeTabs)
  const queries = useNodeQueries(node, tab)
  const values = useTabValues(node)
  const tabs = tabsOfNode(t, cluster, node.name).map((candidate) => ({
    ...candidate,
    value: values.get(candidate.key),
  }))
  return (
    <>
      <NodeHead node={node} />
      <PageTabs tabs={tabs} current={tab} hasRows />
      {tab === 'summary' ? (
        <Summary node={node} queries={queries} tabs={tabs} />
      ) : tab === 'activity' ? (
        <>
          <NodeTasks node={node} />
          <HistorySection kind="node" id={node.name} />
        </>
      ) : queries.mayAsk ? (
        <FromNode node={node} queries={queries} tab={tab} />
      ) : (
        <Section label={t('node:notAsked')}>
          <div className="grid content-start gap-2">
            <UnknownValue why={unknownReasonLabel(node.unknown ?? 'node-offline', t)} />
            <p className="text-sm text-ink-2">{t('node:notAskedWhy')}</p>
          </div>
        </Section>
      )}
    </>
  )
}

/** For the rows on phones: values that are known without asking the node. */
function useTabValues({ rootUsed, rootMax, address, kernel, version }: NodeRow): ReadonlyMap<string, string> {
  const t = useT()
  const root =
    rootUsed === null || rootMax === null
      ? ''
      : t('node:usedOf', { used: formatSize(rootUsed), max: formatSize(rootMax) })
  return new Map([
    ['disks', root],
    ['network', sanitizeInlineName(address ?? '', 45)],
    ['system', sanitizeInlineName(kernel ?? '', 40)],
    ['updates', version === null ? '' : `PVE ${sanitizeInlineName(version, 24)}`],
  ])
}

type TabProps = { node: NodeRow; queries: NodeQueries }

function Summary({ node, queries, tabs }: TabProps & { tabs: readonly PageTab[] }) {
  const findings = useFindingsBySubject().node(node)
  const isLost = node.state === 'offline' || node.ghost
  const { search } = useUrlSearch()
  const showsSpace = search.show === 'space' || findings.some(({ rule }) => rule === 'node-root-filling')
  return (
    <>
      <ObjectProblems rows={findings} />
      {isLost && <LostNode node={node} />}
      {showsSpace && queries.mayAsk && <SpaceSummary place={{ node: node.name }} />}
      <TabRows tabs={tabs} />
      {!isLost && (
        <>
          <NodeCharts node={node} fallback={<NodeKeyMetrics node={node} queries={queries} />} />
          <NodeGuests node={node} />
        </>
      )}
      {queries.mayAsk && <NodeNotes node={node} />}
    </>
  )
}

/** The tabs that only the node itself can fill. */
function FromNode({ node, queries, tab }: TabProps & { tab: Exclude<NodeTab, 'summary' | 'activity'> }) {
  const name = sanitizeInlineName(node.name)
  switch (tab) {
    case 'disks':
      return <LazyDisksTab node={node.name} />
    case 'network':
      return (
        <>
          <NetworkSection queries={queries} node={name} name={node.name} />
          {queries.network.isFetched && <PveLinks tabs={['sdn']} />}
        </>
      )
    case 'system':
      // The sections appear in order, so that a late response does not shift what is already shown.
      return (
        <SystemSettings node={node.name}>
          <SavedSettingsSection node={node.name} />
          <ServicesSection queries={queries} node={name} name={node.name} />
          {queries.services.isFetched && <CertificatesSection queries={queries} node={name} />}
          {queries.services.isFetched && queries.certificates.isFetched && (
            <SoftwareSection queries={queries} node={name} />
          )}
        </SystemSettings>
      )
    case 'firewall':
      return <LazyFirewallTab scope={`node/${node.name}`} />
    case 'updates':
      return <NodeUpdates node={node} />
    case 'log':
      return <NodeLog node={node.name} />
  }
}
