import type { RunReply } from '@steward/contracts'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { Button } from '../../ui/index.ts'

/** Wakes the nodes. Only shown while that can work: the headline otherwise says which to power on. */
export function StartEverything({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const submit = useSubmit(async () => {
    await api.decideRun({ params: { cluster, run: String(run.id) }, body: { what: 'start-now' } })
    await invalidate('readRun')
  })
  if (run.power?.phase !== 'off' || !run.may.startNow || run.pausedFor === 'sign-in') return null
  const offSince = run.power.offSince ?? run.startedAt
  const sent = run.log.findLast(({ kind, text, at }) => kind === 'person' && text === 'start-now' && at >= offSince)
  return (
    <div className="grid gap-2 sm:max-w-72 sm:justify-items-end">
      <Button variant="primary" busy={submit.busy} onClick={() => submit.run()}>
        {t('power:startAll')}
      </Button>
      <p role="status" className="text-xs text-ink-3 empty:hidden">
        {sent && t('power:wakeSent', { time: formatClock(sent.at) })}
      </p>
      <FormError error={submit.error} />
    </div>
  )
}
