import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../facts/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runName } from '../../runs/index.ts'
import { inSentence, Notice } from '../../ui/index.ts'
import { useNetworkChange } from './use-network-change.ts'

/** The node needs a moment to reload its network and to join the cluster again. */
const returnsWithinSec = 60

/** A network change that has cut a node off is in no version, because the node can no longer be read. */
export function NetworkApplied({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const now = useNow()
  const run = useNetworkChange(node)
  if (!run) return null
  const { returnsAt = 0 } = run
  const words = { node: inSentence(node), time: formatClock(run.startedAt), until: formatClock(returnsAt, true) }
  return (
    <div className="pt-3">
      <Notice tone="warn">
        {t(now < returnsAt + returnsWithinSec ? 'findings:networkReturns' : 'findings:networkApplied', words)}{' '}
        <Link {...paths.run(cluster, run.id)} className="link">
          {runName(run.id)}
        </Link>
      </Notice>
    </div>
  )
}
