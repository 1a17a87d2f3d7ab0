import { useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import { ButtonLink, sanitizeInlineName } from '../../ui/index.ts'

/** When HA restarts the guests of a lost node. It waits for as long as all other nodes are in maintenance mode. */
export function HaRecovery({ alive }: { alive: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const { rows } = useNodes()
  const [node] = alive
  const waits = alive.every((name) => rows.some((row) => row.name === name && row.maintenance))
  if (node === undefined || !waits) return <p className="text-ink-2">{t('node:lostHaWhy')}</p>
  return (
    <>
      <p className="text-ink-2">{t('node:lostHaWaits')}</p>
      <div className="pt-3">
        <ButtonLink
          wrap
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'node-maintenance', input: { node, on: false } }))}
        >
          {t('node:lostEndMaintenance', { node: sanitizeInlineName(node) })}
        </ButtonLink>
      </div>
    </>
  )
}
