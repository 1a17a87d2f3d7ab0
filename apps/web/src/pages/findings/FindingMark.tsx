import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { worstFindingTone, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { StatusIcon } from '../../ui/index.ts'

/** An icon beside the name of an object that has problems. Notices are only shown on the object's page. */
export function FindingMark({ rows }: { rows: readonly FindingRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const tone = worstFindingTone(rows)
  const [worst] = rows
  if (!tone || !worst) return null
  const count = rows.filter(({ severity }) => severity !== 'notice').length
  const said = t('findings:sums', { count })
  return (
    <Link
      {...paths.finding(cluster, worst.id)}
      data-apart
      className="relative z-1 ms-0.5 inline-flex p-1 align-middle"
      aria-label={said}
      title={said}
      preload={false}
    >
      <StatusIcon name={tone} />
    </Link>
  )
}
