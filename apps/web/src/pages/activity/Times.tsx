import type { TaskRow } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { formatDuration, formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'

/** The duration of a task, which keeps counting while it runs. Without a known end there is none. */
export function TaskDuration({ task }: { task: TaskRow }) {
  const { t, locale } = useLocale()
  if (task.endedAt !== null) return formatDuration(task.endedAt - task.startedAt, locale, true)
  if (task.state === 'running' && !task.unconfirmed) return <SoFar since={task.startedAt} />
  return <span className="text-ink-3">{t('activity:endOpen')}</span>
}

function SoFar({ since }: { since: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return t('activity:soFar', { age: formatDuration(now - since, locale, true) })
}

export function Timestamp({ at }: { at: number }) {
  const { locale } = useLocale()
  return <time dateTime={new Date(at * 1000).toISOString()}>{formatDateTime(at, locale)}</time>
}
