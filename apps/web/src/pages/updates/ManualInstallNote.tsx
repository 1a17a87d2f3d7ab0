import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { formatNameList, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'

/** Names the nodes whose update will wait for the user, because Steward has no SSH access to them. */
export function ManualInstallNote({ nodes }: { nodes: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const { data } = useQuery({
    ...apiQuery('readChannel', { params: { cluster } }),
    enabled: useIsClusterAdmin(cluster),
  })
  const hasAccess = (node: string) =>
    data?.nodes.some(
      (candidate) => candidate.node === node && (candidate.state === 'proven' || candidate.state === 'outdated'),
    )
  const manual = data ? nodes.filter((node) => !hasAccess(node)) : []
  if (manual.length === 0) return null
  return (
    <p className="text-sm text-ink-2">
      {t('updates:manual', { nodes: formatNameList(t, manual) })}{' '}
      <Link {...paths.nodeShell(cluster)} className="link">
        {t('updates:manualLink')}
      </Link>
    </p>
  )
}
