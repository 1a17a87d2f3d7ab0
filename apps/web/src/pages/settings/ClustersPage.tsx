import type { Connection } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, toApiError, useSession } from '../../api/index.ts'
import { ClusterFrame } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  ButtonLink,
  type Column,
  DataTable,
  EmptyState,
  Icon,
  PageHead,
  UntrustedText,
  Section,
} from '../../ui/index.ts'
import { ConnectionStateText } from './ConnectionStateText.tsx'
import { describeReadingMode } from './reading-mode.ts'
import { SettingsCrumbs } from './SettingsCrumbs.tsx'

const columnsOf = (t: T): Column<Connection>[] => [
  {
    id: 'name',
    head: t('settings:name'),
    cell: ({ id, name }) => (
      <Link {...paths.clusterSetting(id)}>
        <UntrustedText text={name} max={64} />
      </Link>
    ),
  },
  {
    id: 'state',
    head: t('settings:state'),
    onPhone: 'beside',
    cell: ({ state }) => <ConnectionStateText state={state} />,
  },
  {
    id: 'reading',
    head: t('settings:reading'),
    onPhone: 'below',
    cell: (connection) => describeReadingMode(connection, t),
  },
  {
    id: 'nodes',
    head: t('settings:addresses'),
    onPhone: 'never',
    align: 'end',
    cell: ({ endpoints }) => t('settings:nodesCount', { count: endpoints.length }),
  },
]

export function ClustersPage() {
  const t = useT()
  const session = useSession()?.session
  const query = useQuery(apiQuery('listConnections'))
  const source = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  const add = (
    <ButtonLink {...paths.addCluster()} variant="primary">
      <Icon name="plus" size={14} />
      {t('settings:add')}
    </ButtonLink>
  )
  return (
    <>
      <SettingsCrumbs />
      <PageHead
        title={t('settings:clusters')}
        aside={session?.admin ? add : session?.mode !== 'known' && <p>{t('settings:notAdmin')}</p>}
      />
      <Section label={t('settings:clusters')} heavy>
        <ClusterFrame source={source}>
          {query.data?.length === 0 ? (
            <EmptyState title={t('settings:noClusters')}>{t('settings:noClustersTail')}</EmptyState>
          ) : (
            <DataTable
              label={t('settings:clusters')}
              columns={columnsOf(t)}
              rows={query.data ?? []}
              keyOf={({ id }) => id}
            />
          )}
        </ClusterFrame>
      </Section>
    </>
  )
}
