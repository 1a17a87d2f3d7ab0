import type { NodeLinks } from '@steward/contracts'
import { portLinksOf } from '@steward/diagnostics'
import type { PveApi } from '@steward/pve-client'
import { AppError } from '../../runtime/app-error.ts'
import type { ClusterView } from '../views.ts'
import { findHangingStorage } from '../../rebuild/saved-settings/read-settings.ts'
import type { NetworkReports } from '../../health/symptoms/network-reports.ts'

function requireAuditableNode({ poller, view }: ClusterView, node: string): void {
  const row = poller.clusterState().nodes.get(node)
  // Without Sys.Audit on a node, the filter returns a shortened copy of its row.
  if (!row || view.access.row.nodes(row) !== row)
    throw new AppError('not-found', 'There is no such node whose details you may see.')
}

export function readNodeLinks(clusterView: ClusterView, node: string, reports?: NetworkReports): NodeLinks {
  requireAuditableNode(clusterView, node)
  const inputs = clusterView.diagnosis.inputs()
  return { ports: inputs ? portLinksOf(node, { ...inputs, ...(reports && { nodeLinks: reports.ruleInput() }) }) : [] }
}

export async function checkNodeLinks(
  clusterView: ClusterView,
  node: string,
  reports: NetworkReports,
  api: PveApi,
): Promise<NodeLinks> {
  requireAuditableNode(clusterView, node)
  if (findHangingStorage(clusterView.poller.clusterState(), node) !== null)
    throw new AppError(
      'pve-node-away',
      'The node’s report would wait for a storage that does not respond. Repair that first.',
    )
  await reports.refresh(node, api)
  return readNodeLinks(clusterView, node, reports)
}
