import type { FindingRow } from '@steward/contracts'
import { useRuns } from '../../runs/index.ts'

/** The problems that a change of the network may have caused. */
export const isNodeGone = ({ subject, severity, rule, resolvedAt }: FindingRow): boolean =>
  subject.kind === 'node' && (severity === 'critical' || rule === 'node-offline') && resolvedAt === null

/** The change of this node's network that has been applied and is not over yet. */
export const useNetworkChange = (node: string | null) =>
  useRuns().rows.find(
    ({ runbook, subject, endedAt, planned }) =>
      runbook === 'network-apply' && subject.id === node && endedAt === null && planned === null,
  )
