import { traitsOf, type RunRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { isRunFinished, translateRunMessage, useRuns } from '../../runs/index.ts'
import { sanitizeInlineName, StatusListItem, StatusList, WithRunStrings, Section } from '../../ui/index.ts'

const movesGuests = ({ runbook }: Pick<RunRow, 'runbook'>) => traitsOf(runbook).result === 'recovered-guest'
const editsCorosync = ({ runbook }: Pick<RunRow, 'runbook'>) => traitsOf(runbook).editsCorosync

type Props = { node: string; since: number; isRemoved: boolean }

/** Changes in the cluster since a node went offline, which affect it when it returns. */
export function ChangesWhileOffline({ node, since, isRemoved }: Props) {
  const runs = useRuns().rows.filter(
    (run) =>
      run.parent === null &&
      isRunFinished(run) &&
      run.state === 'succeeded' &&
      run.startedAt >= since &&
      (movesGuests(run) || editsCorosync(run)),
  )
  if (runs.length === 0) return null
  return (
    <WithRunStrings>
      <Changes node={node} runs={runs} isRemoved={isRemoved} />
    </WithRunStrings>
  )
}

type Changed = Omit<Props, 'since'> & { runs: ReturnType<typeof useRuns>['rows'] }

/** A removed node keeps its old copy of the cluster's files, and with it its guests. */
function Changes({ node, runs, isRemoved }: Changed) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const name = sanitizeInlineName(node)
  return (
    <Section label={t('node:meanwhile')}>
      <StatusList>
        {runs.map((run) => (
          <StatusListItem key={run.id} mark="ok">
            <Link {...paths.run(cluster, run.id)} className="link">
              {translateRunMessage(t, run.title)}
            </Link>{' '}
            <span className="text-ink-3">{formatDateTime(run.startedAt, locale)}</span>
          </StatusListItem>
        ))}
      </StatusList>
      <div className="grid gap-2 pt-3 text-sm text-ink-2">
        {isRemoved && <p>{t('node:meanwhileRemoved', { node: name })}</p>}
        {!isRemoved && runs.some(movesGuests) && <p>{t('node:meanwhileMoved', { node: name })}</p>}
        {!isRemoved && runs.some(editsCorosync) && <p>{t('node:meanwhileCorosync', { node: name })}</p>}
      </div>
    </Section>
  )
}
