import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { ButtonLink, sanitizeInlineName } from '../ui/index.ts'
import { useClusterId } from './cluster-context.ts'

/** The page of an unreachable node offers to wake it, and to start or restore its guests elsewhere. */
export function NodeRecoveryLink({ node }: { node: string }) {
  const t = useT()
  return (
    <p className="pt-3">
      <ButtonLink wrap {...paths.node(useClusterId(), node)}>
        {t('actions:recoverNode', { node: sanitizeInlineName(node) })}
      </ButtonLink>
    </p>
  )
}
