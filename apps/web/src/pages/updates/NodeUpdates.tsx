import type { NodeRow } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink, sanitizeInlineName } from '../../ui/index.ts'
import { PackageList } from './PackageList.tsx'
import { RepositoriesSection } from './RepositoriesSection.tsx'
import { useUpdates } from './use-updates.ts'

/** The tab Updates of a node. */
export function NodeUpdates({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const found = useUpdates([node])
  const mayUpdate = useOfferedRunbooks().has('node-update') && found.updates.length > 0
  const plan = paths.planRun(cluster, toPlanSearch({ runbook: 'node-update', input: { node: node.name } }))
  return (
    <>
      <PackageList
        found={found}
        action={
          mayUpdate && (
            <ButtonLink size="small" {...plan}>
              {t('updates:one', { node: sanitizeInlineName(node.name) })}
            </ButtonLink>
          )
        }
      />
      {!found.isLoading && !found.news.isReading && <RepositoriesSection node={node} />}
    </>
  )
}
