import { type RunReply, uncheckedRequest } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError, useClusterId } from '../../../cluster/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { LazyPlanDialog, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button } from '../../../ui/index.ts'
import { namesOf } from './result-guests.ts'

/** The child runs that stopped halfway. They continue from their last step, and are no part of the remainder. */
const stuckRunsOf = ({ result }: RunReply): number[] =>
  result.unfinished.flatMap(({ run, state }) => (run !== null && state === 'needs-attention' ? run : []))

function labelOf({ result: { unfinished, created } }: RunReply, t: T): string {
  const missing = created.filter(({ state }) => state === 'not-created')
  if (unfinished.length === 0) return t('run:retry')
  if (missing.length === unfinished.length) return t('run:createRest', namesOf(missing, t))
  return unfinished.length === 1 ? t('run:finishOne', namesOf(unfinished, t)) : t('run:finishRest')
}

/** Does whatever a stopped run has left undone. */
export function FinishButton({ run, isPrimary }: { run: RunReply; isPrimary: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const offered = useOfferedRunbooks()
  const [request, setRequest] = useState<RunReply['result']['remainder']>(null)
  const { remainder } = run.result
  // Another runbook reads what is left by itself, and would do their work a second time.
  const stuck = !remainder || remainder.runbook === 'many' ? stuckRunsOf(run) : []
  const finish = useSubmit(async (continuation: number | null) => {
    setRequest(null)
    try {
      for (const id of stuck) await api.decideRun({ params: { cluster, run: String(id) }, body: { what: 'retry' } })
      if (continuation !== null) await navigate(paths.run(cluster, continuation))
    } finally {
      await invalidate('readRun', 'listRuns')
    }
  })
  // The page may have been open for hours, and the remainder depends on which VMIDs are free.
  const plan = useSubmit(async () => {
    setRequest((await api.readRun({ params: { cluster, run: String(run.id) } })).result.remainder)
    await invalidate('readRun')
  })
  const label = labelOf(run, t)
  return (
    <>
      {(remainder !== null || stuck.length > 0) && offered.has(run.runbook) && (
        <Button
          wrap
          variant={isPrimary ? 'primary' : 'plain'}
          busy={finish.busy || plan.busy}
          onClick={() => (remainder ? plan.run() : finish.run(null))}
        >
          {label}
        </Button>
      )}
      <FormError error={finish.error ?? plan.error} />
      {request && (
        <LazyPlanDialog
          runRequest={{ ...uncheckedRequest(request), continues: run.id }}
          title={label}
          onClose={() => setRequest(null)}
          onStarted={finish.run}
        />
      )}
    </>
  )
}
