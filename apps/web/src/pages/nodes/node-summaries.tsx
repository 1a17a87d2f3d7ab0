import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import {
  useClusterId,
  isRepositoryProblem,
  useFindingsBySubject,
  useSummary,
  worstFindingTone,
} from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { StatusLabel } from '../../ui/index.ts'

/** The updates that wait on a node. */
export function UpdateCount({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const counts = useSummary().summary?.updates.byNode?.[node.name]
  const hasBadRepository = useFindingsBySubject().node(node).some(isRepositoryProblem)
  if (!counts || (counts.packages === 0 && hasBadRepository))
    return <span className="text-ink-3">{t('node:healthUnread')}</span>
  return (
    <Link {...paths.node(cluster, node.name, 'updates')} className="link-quiet tap">
      {counts.packages === 0 ? t('nodes:upToDate') : t('nodes:packages', { count: counts.packages })}
      {counts.security > 0 && t('nodes:securityFixes', { count: counts.security })}
    </Link>
  )
}

const diskRules = ['disk-health-failed', 'zfs-pool-degraded', 'zfs-pool-errors', 'disk-worn'] as const

/** The worst problem of a node's disks, or how many passed their SMART check. */
export function DiskHealth({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const disks = useSummary().summary?.disks[node.name]
  const findings = useFindingsBySubject().node(node)
  const rule = diskRules.find((id) => findings.some((finding) => finding.rule === id))
  const tone = worstFindingTone(findings, ...diskRules)
  return (
    <Link {...paths.node(cluster, node.name, 'disks')} className="link-quiet tap whitespace-nowrap">
      {rule ? (
        <StatusLabel mark={tone ?? 'notice'} tone={tone ?? 'plain'}>
          {t(`nodes:${rule}`)}
        </StatusLabel>
      ) : disks?.passed ? (
        t('nodes:disksPassed', disks)
      ) : (
        <span className="text-ink-3">{t('node:healthUnread')}</span>
      )}
    </Link>
  )
}
