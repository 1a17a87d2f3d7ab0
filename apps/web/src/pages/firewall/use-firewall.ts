import type { ResourceKind } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../api/index.ts'
import { resourceQuery, useClusterId } from '../../cluster/index.ts'
import { useAfterChanges } from '../../inline-run/index.ts'

export const keptCurrent = { refetchInterval: 30_000, refetchOnMount: 'always' } as const

export function useFirewallStatus(scope: string) {
  const query = useQuery({
    ...apiQuery('readFirewall', { params: { cluster: useClusterId() }, query: { scope } }),
    ...keptCurrent,
    select: (data) => ({ data }),
  })
  useAfterChanges(['firewall-rule'], () => void query.refetch())
  return query
}

export function useFirewallList(kind: ResourceKind, scope: string) {
  const query = useQuery({
    ...resourceQuery(useClusterId(), kind, scope === 'datacenter' ? undefined : scope),
    ...keptCurrent,
    select: (data) => ({ data }),
  })
  useAfterChanges([kind], () => void query.refetch())
  return query
}
