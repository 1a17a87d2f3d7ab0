import type { RunReply, RunRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { FormError, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { runLabel, toPlanSearch, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button } from '../../../ui/index.ts'
import { useRunDecision } from '../Decisions.tsx'
import { namesOf, type ResultGuest } from './result-guests.ts'
import { runParts } from '../parts/run-parts.tsx'

/** The run's number, and the way to reverse it. */
export function ResultFooter({ run, guests }: { run: RunReply; guests: readonly ResultGuest[] }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const decision = useRunDecision(run)
  const { continues } = run.result
  const isReplacement = runParts[run.runbook]?.replacesGuest && run.state === 'succeeded'
  const created = guests.filter(({ state, row }) => state === 'created' && row && !isReplacement)
  const runs = created.map(({ vmid }): RunRequest => ({ runbook: 'guest-delete', input: { vmid, stop: true } }))
  const removal: RunRequest | undefined = runs.length > 1 ? { runbook: 'many', input: { runs } } : runs[0]
  return (
    <div className="flex min-h-10.5 flex-wrap items-center gap-x-4 gap-y-2 border-t border-line py-2 text-sm">
      <span className="me-auto text-ink-3">{t('run:changeNumber', { id: runLabel(run.id) })}</span>
      {continues !== null && (
        <Link {...paths.run(cluster, continues)} className="link-action tap">
          {t('run:continues', { id: runLabel(continues) })}
        </Link>
      )}
      {run.may.undo ? (
        <Button size="small" busy={decision.busy} onClick={() => decision.run('undo')}>
          {t('run:undo')}
        </Button>
      ) : (
        removal &&
        offered.has('guest-delete') && (
          <Link {...paths.planRun(cluster, toPlanSearch(removal))} className="link-action tap">
            {t('run:removeCreated', namesOf(created, t))}
          </Link>
        )
      )}
      <FormError error={decision.error} />
    </div>
  )
}
