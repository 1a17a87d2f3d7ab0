import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { inSentence } from '../../ui/index.ts'
import { logPlaces } from './log-places.ts'

export function LogLinks({ row }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  return logPlaces(row, useNodes().rows).map(({ node, unit, at }) => (
    <Link
      key={node}
      {...paths.nodeLog(cluster, node, { ...(unit !== null && { unit }), at: String(at) })}
      className="link tap text-sm"
    >
      {t('findings:openLog', { node: inSentence(node) })}
    </Link>
  ))
}
