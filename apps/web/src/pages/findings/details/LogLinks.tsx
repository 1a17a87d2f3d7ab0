import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useNodes } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'
import { relevantLogsOf } from './relevant-logs.ts'

export function LogLinks({ row }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  return relevantLogsOf(row, useNodes().rows).map(({ node, unit, at }) => (
    <Link
      key={node}
      {...paths.nodeLog(cluster, node, { ...(unit !== null && { unit }), at: String(at) })}
      className="link tap text-sm"
    >
      {t('findings:openLog', { node: sanitizeInlineName(node) })}
    </Link>
  ))
}
