import { useQuery } from '@tanstack/react-query'
import { Link, useParams, useSearch } from '@tanstack/react-router'
import { apiQuery, toApiError, useIsClusterAdmin, useSession } from '../../../api/index.ts'
import { ClusterContext, ClusterFrame } from '../../../cluster/index.ts'
import { loadSshAccessStrings, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  Disclosure,
  EmptyState,
  Icon,
  WithLazyStrings,
  Loading,
  Notice,
  PageHead,
  UntrustedText,
} from '../../../ui/index.ts'
import { SshSetup, useSshSetup } from '../../ssh-setup/index.ts'
import { NotAdmin } from '../NotAdmin.tsx'
import { SettingsCrumbs } from '../SettingsCrumbs.tsx'
import { CommandList } from './CommandList.tsx'
import { NodeSshAccess } from './NodeSshAccess.tsx'

export function SshAccessPage() {
  return (
    <WithLazyStrings load={loadSshAccessStrings} fallback={<Loading rows={6} />}>
      <Page />
    </WithLazyStrings>
  )
}

function Page() {
  const t = useT()
  const { cluster = '' } = useParams({ strict: false })
  const user = useSession()?.session?.user ?? ''
  const admin = useIsClusterAdmin(cluster)
  const known = useSession()?.clusters.find(({ id }) => id === cluster)
  return (
    <>
      <SettingsCrumbs>
        <Link {...paths.clusterSettings()}>{t('settings:clusters')}</Link>
        {known && (
          <>
            <Icon name="right" size={12} />
            <Link {...paths.clusterSetting(cluster)}>
              <UntrustedText text={known.name} max={64} />
            </Link>
          </>
        )}
      </SettingsCrumbs>
      {known && admin && user === 'root@pam' ? (
        <ClusterContext key={cluster} value={cluster}>
          <ForRoot cluster={cluster} />
        </ClusterContext>
      ) : (
        <>
          <PageHead
            title={known ? t('channel:title') : t('errors:cluster-unknown')}
            lead={known && t('channel:lead')}
          />
          {known && (
            <div className="grid gap-3 pb-6">
              {admin ? (
                <Notice tone="warn">{t('channel:notRoot', { user })}</Notice>
              ) : (
                <NotAdmin reason={t('channel:needs')} />
              )}
              <Disclosure summary={t('channel:showList')}>
                <CommandList />
              </Disclosure>
            </div>
          )}
          {known && admin && <Nodes key={cluster} cluster={cluster} />}
        </>
      )}
    </>
  )
}

function ForRoot({ cluster }: { cluster: string }) {
  const t = useT()
  const { needs } = useSearch({ strict: false })
  const setup = useSshSetup(cluster)
  const needsUser =
    setup.plan?.nodes.some(({ state }) => state === 'host-key-changed') ||
    setup.results.some(({ outcome }) => outcome === 'test-failed')
  return (
    <>
      <SshSetup setup={setup} needs={needs} commandList={<CommandList />} />
      {(setup.plan ?? setup.error) && (
        <Disclosure summary={t('channel:byHand')} open={needsUser}>
          <Nodes cluster={cluster} />
        </Disclosure>
      )}
    </>
  )
}

function Nodes({ cluster }: { cluster: string }) {
  const t = useT()
  // Polled, because the live stream does not report another user's change or a run's failed attempt.
  const query = useQuery({ ...apiQuery('readChannel', { params: { cluster } }), refetchInterval: 15_000 })
  const { data } = query
  const source = {
    isLoading: query.isPending,
    error: data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  return (
    <ClusterFrame source={source}>
      {data?.nodes.length === 0 && <EmptyState title={t('channel:noNodes')}>{t('channel:noNodesWhy')}</EmptyState>}
      {data?.nodes.map((node) => (
        <NodeSshAccess key={node.node} cluster={cluster} node={node} commands={data} />
      ))}
    </ClusterFrame>
  )
}
