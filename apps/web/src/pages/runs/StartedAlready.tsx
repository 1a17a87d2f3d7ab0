import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runLabel, translateRunMessage, useRuns } from '../../runs/index.ts'
import { Button, ButtonLink, PageHead } from '../../ui/index.ts'
import { RunCrumbs } from './RunCrumbs.tsx'

/** Shown instead of a plan that has already been started: links to its run, and to a new plan. */
export function StartedAlready({ id, onAnew }: { id: number; onAnew: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const run = useRuns().rows.find((row) => row.id === id)
  return (
    <>
      <RunCrumbs {...(run && { subject: run.subject })} />
      <PageHead
        title={t(run?.state === 'succeeded' ? 'run:planDone' : 'run:planStarted', { id: runLabel(id) })}
        {...(run && { lead: translateRunMessage(t, run.title) })}
      />
      <div className="flex flex-wrap items-center gap-2">
        <ButtonLink {...paths.run(cluster, id)} variant="primary">
          {t('run:busyOpen', { id: runLabel(id) })}
        </ButtonLink>
        <Button onClick={onAnew}>{t('run:planAnew')}</Button>
      </div>
    </>
  )
}
