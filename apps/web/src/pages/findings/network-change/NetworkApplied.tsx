import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../../cluster/index.ts'
import { formatClock } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { runLabel } from '../../../runs/index.ts'
import { sanitizeInlineName, Notice } from '../../../ui/index.ts'
import { useNetworkChange } from './use-network-change.ts'

/** A network change that has cut a node off is in no version, because the node can no longer be read. */
export function NetworkApplied({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const change = useNetworkChange(node)
  if (!change) return null
  const { run, isAhead } = change
  const { returnsAt = 0 } = run
  const textParams = {
    node: sanitizeInlineName(node),
    time: formatClock(run.startedAt),
    until: formatClock(returnsAt, true),
  }
  return (
    <div className="pt-3">
      <Notice tone="warn">
        {t(isAhead ? 'findings:networkReturns' : 'findings:networkApplied', textParams)}{' '}
        <Link {...paths.run(cluster, run.id)} className="link">
          {runLabel(run.id)}
        </Link>
      </Notice>
    </div>
  )
}
