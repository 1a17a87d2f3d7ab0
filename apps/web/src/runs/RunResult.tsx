import type { RunReply, RunRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { api, invalidate, apiQuery, useSubmit } from '../api/index.ts'
import { FormError, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Button, UntrustedText, StatusLabel } from '../ui/index.ts'
import { runStateAppearance, isRunFinished, runDisplayState } from './run-states.ts'
import { alreadyQuotesPveMessage, translateRunMessage } from './run-strings.ts'

/** The result of an action, beside its button: its state, the undo and a link to the run. */
export function RunResult({ run }: { run: RunRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { mark, tone } = runStateAppearance(run)
  return (
    <span className="inline-flex flex-wrap items-center gap-2 text-sm" role="status">
      <StatusLabel mark={mark} tone={tone}>
        {t(`run:state-${runDisplayState(run)}`)}
      </StatusLabel>
      {isRunFinished(run) && <RunFollowUp run={run} />}
      <Link {...paths.run(cluster, run.id)} className="link">
        {t('run:details')}
      </Link>
    </span>
  )
}

/** With `onNext` it also says why a step failed, and offers what may follow. */
export function RunFollowUp({ run, onNext }: { run: RunRow; onNext?: (next: RunReply['next'][number]) => void }) {
  const t = useT()
  const params = { cluster: useClusterId(), run: String(run.id) }
  const { data } = useQuery(apiQuery('readRun', { params }))
  const undo = useSubmit(async () => {
    await api.decideRun({ params, body: { what: 'undo' } })
    await invalidate('listRuns')
  })
  if (!data) return null
  const failed = data.steps.find(({ state }) => state === 'failed')
  return (
    <>
      {onNext && failed?.problem && translateRunMessage(t, failed.problem)}
      {onNext && failed?.words && !alreadyQuotesPveMessage(failed) && <UntrustedText text={failed.words} max={200} />}
      {data.may.undo && (
        <Button size="small" busy={undo.busy} onClick={() => undo.run()}>
          {t('run:undo')}
        </Button>
      )}
      {onNext &&
        data.next
          .filter(({ ask = false }) => !ask)
          .map((next) => (
            <Button key={JSON.stringify(next)} size="small" onClick={() => onNext(next)}>
              {translateRunMessage(t, next.title)}
            </Button>
          ))}
      <FormError error={undo.error} />
    </>
  )
}
