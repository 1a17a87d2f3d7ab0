import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { formatMoment } from '../../format/index.ts'
import { useSpeech } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { isOver, sayRun, useRuns } from '../../runs/index.ts'
import { inSentence, Point, Points, RunTexts, Section } from '../../ui/index.ts'

/** The runbooks whose changes an offline node misses: where its guests are, and how the members reach each other. */
const moved = new Set(['guest-start-elsewhere', 'node-start-elsewhere', 'guest-restore-elsewhere'])
const membership = new Set(['corosync-edit', 'cluster-join', 'node-remove', 'qdevice-setup', 'qdevice-remove'])

type Props = { node: string; since: number; isRemoved: boolean }

/** Changes in the cluster since a node went offline, which affect it when it returns. */
export function ChangedMeanwhile({ node, since, isRemoved }: Props) {
  const runs = useRuns().rows.filter(
    (run) =>
      run.parent === null &&
      isOver(run) &&
      run.state === 'succeeded' &&
      run.startedAt >= since &&
      (moved.has(run.runbook) || membership.has(run.runbook)),
  )
  if (runs.length === 0) return null
  return (
    <RunTexts>
      <Changes node={node} runs={runs} isRemoved={isRemoved} />
    </RunTexts>
  )
}

type Changed = Omit<Props, 'since'> & { runs: ReturnType<typeof useRuns>['rows'] }

/** A removed node keeps its old copy of the cluster's files, and with it its guests. */
function Changes({ node, runs, isRemoved }: Changed) {
  const { t, locale } = useSpeech()
  const cluster = useClusterId()
  const name = inSentence(node)
  return (
    <Section label={t('node:meanwhile')}>
      <Points>
        {runs.map((run) => (
          <Point key={run.id} mark="ok">
            <Link {...paths.run(cluster, run.id)} className="link">
              {sayRun(t, run.title)}
            </Link>{' '}
            <span className="text-ink-3">{formatMoment(run.startedAt, locale)}</span>
          </Point>
        ))}
      </Points>
      <div className="grid gap-2 pt-3 text-sm text-ink-2">
        {isRemoved && <p>{t('node:meanwhileRemoved', { node: name })}</p>}
        {!isRemoved && runs.some(({ runbook }) => moved.has(runbook)) && (
          <p>{t('node:meanwhileMoved', { node: name })}</p>
        )}
        {!isRemoved && runs.some(({ runbook }) => membership.has(runbook)) && (
          <p>{t('node:meanwhileCorosync', { node: name })}</p>
        )}
      </div>
    </Section>
  )
}
