import { useQuery } from '@tanstack/react-query'
import { getRouteApi, Link } from '@tanstack/react-router'
import { apiQuery, toApiError, useIsClusterAdmin, useSession } from '../../../api/index.ts'
import { ClusterFrame } from '../../../cluster/index.ts'
import { loadSshAccessStrings, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  EmptyState,
  Icon,
  WithLazyStrings,
  Loading,
  Notice,
  PageHead,
  UntrustedText,
  Section,
} from '../../../ui/index.ts'
import { NotAdmin } from '../NotAdmin.tsx'
import { SettingsCrumbs } from '../SettingsCrumbs.tsx'
import { NodeSshAccess } from './NodeSshAccess.tsx'

const route = getRouteApi('/inside/settings/clusters/$cluster/shell')

export function SshAccessPage() {
  return (
    <WithLazyStrings load={loadSshAccessStrings} fallback={<Loading rows={6} />}>
      <Page />
    </WithLazyStrings>
  )
}

function Page() {
  const t = useT()
  const { cluster } = route.useParams()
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
      <PageHead title={known ? t('channel:title') : t('errors:cluster-unknown')} lead={known && t('channel:lead')} />
      {known && !admin && <NotAdmin reason={t('channel:needs')} />}
      {known && <AboutChannel admin={admin} />}
      {known && admin && <Nodes key={cluster} cluster={cluster} />}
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

const can = [
  'unlock',
  'move',
  'services',
  'pvecm',
  'files',
  'ghost',
  'packages',
  'guestUpdates',
  'snippets',
  'look',
] as const
const cannot = ['shell', 'kill', 'self', 'root', 'proof'] as const

/** Explains the purpose of SSH access, its fixed list of commands, and its limits. */
function AboutChannel({ admin }: { admin: boolean }) {
  const t = useT()
  const user = useSession()?.session?.user
  return (
    <>
      <Section label={t('channel:about')} heavy>
        <div className="grid content-start gap-4">
          <p>{t('channel:aboutFor')}</p>
          <ul className="grid max-w-[74ch] gap-2 leading-[1.45] *:border-s *:border-line-2 *:ps-4">
            {can.map((what) => (
              <li key={what}>{t(`channel:can-${what}`)}</li>
            ))}
          </ul>
        </div>
      </Section>
      <Section label={t('channel:cannot')}>
        <div className="grid content-start gap-4">
          <ul className="grid max-w-[74ch] gap-2 leading-[1.45] *:border-s *:border-line-2 *:ps-4">
            {cannot.map((what) => (
              <li key={what}>{t(`channel:cannot-${what}`)}</li>
            ))}
          </ul>
          {admin && user !== undefined && user !== 'root@pam' && (
            <Notice tone="warn">{t('channel:notRoot', { user })}</Notice>
          )}
        </div>
      </Section>
    </>
  )
}
