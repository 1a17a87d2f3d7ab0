import { forceStopOfferSec, type GuestRow, type TaskRow } from '@steward/contracts'
import { useAsTimeGoes, useNow } from '../api/index.ts'
import { useTasks } from '../facts/index.ts'
import { formatDuration } from '../format/index.ts'
import { useSpeech, useT } from '../messages/index.ts'
import { Button, State } from '../ui/index.ts'
import type { Wanted } from './wanted.ts'

const waits = /^(qm|vz)(shutdown|reboot)$/

/** A hanging shutdown, shown at the head of the guest's page with the action that ends it. */
export function HangingShutdown({ guest, onAsk }: { guest: GuestRow; onAsk: (wanted: Wanted) => void }) {
  const t = useT()
  const task = useTasks().rows.find(
    ({ subject, state, type }) => subject === guest.id && state === 'running' && waits.test(type),
  )
  const hangs = useAsTimeGoes((now) => task !== undefined && now - task.startedAt >= forceStopOfferSec)
  if (!task || !hangs) return null
  const press = (after: 'off' | 'start') => () => onAsk({ runbook: 'guest-rescue', input: { vmid: guest.vmid, after } })
  return (
    <div className="grid content-start gap-2">
      <Since task={task} />
      <div className="flex flex-wrap items-center gap-2 pb-6">
        <Button look="primary" icon="stop" onClick={press('off')}>
          {t('run:act-rescue')}
        </Button>
        <Button onClick={press('start')}>{t('run:act-rescue-start')}</Button>
      </div>
    </div>
  )
}

function Since({ task }: { task: TaskRow }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  return (
    <State mark="warn" tone="warn" wrap>
      {t('run:hanging', { time: formatDuration(now - task.startedAt, locale, true) })}
    </State>
  )
}
