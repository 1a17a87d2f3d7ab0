import type { NodeRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import type { NodeTab } from '../../routes/index.ts'

const minute = 60_000

/**
 * Data from the node itself, as far as the open tab shows it. Slow calls are made one after another, because a node has
 * only three workers for all its users. A node that is offline is not called.
 */
export function useNodeQueries(row: NodeRow, tab: NodeTab) {
  const cluster = useClusterId()
  const node = { node: row.name }
  const mayAsk = row.state !== 'offline' && !row.ghost
  const status = useQuery({
    ...pveQuery(cluster, 'nodeStatus', node),
    enabled: mayAsk && (tab === 'summary' || tab === 'system'),
    refetchInterval: ({ state }) => (state.error === null ? minute / 2 : false),
  })
  const network = useQuery({
    ...pveQuery(cluster, 'nodeNetwork', node),
    enabled: mayAsk && tab === 'network',
    staleTime: minute,
    // A network card that is plugged in should appear on the open page.
    refetchInterval: ({ state }) => (state.error === null ? minute / 2 : false),
  })
  const certificates = useQuery({
    ...pveQuery(cluster, 'nodeCertificates', node),
    enabled: mayAsk && tab === 'system',
    staleTime: minute,
  })
  const slow = (enabled: boolean) => ({ enabled: mayAsk && enabled, staleTime: 5 * minute })
  const services = useQuery({ ...pveQuery(cluster, 'nodeServices', node), ...slow(tab === 'system') })
  const packages = useQuery({
    ...pveQuery(cluster, 'nodePackages', node),
    ...slow(tab === 'system' && services.isFetched),
  })
  return {
    mayAsk,
    status,
    network,
    certificates,
    services,
    packages,
  }
}
export type NodeQueries = ReturnType<typeof useNodeQueries>

/** The permission that most calls to a node require. */
export const nodeAuditPermission = (node: string) => ({ privilege: 'Sys.Audit', path: `/nodes/${node}` })
