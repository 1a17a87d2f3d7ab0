import type { ReactNode } from 'react'
import { type ApiError, useNow } from '../api/index.ts'
import { formatAge, formatClock } from '../format/index.ts'
import { useLocale } from '../messages/index.ts'
import { Icon } from '../ui/index.ts'
import { QueryBoundary } from './QueryBoundary.tsx'

/** The last values, dimmed, with their age. */
export function StaleNote({ readAt }: { readAt: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <p className="inline-flex items-center gap-1.75 align-middle text-sm whitespace-normal text-ink-2">
      <Icon name="clock" size={14} />
      <span>{t('staleSince', { time: formatClock(readAt), age: formatAge(now - readAt, locale) })}</span>
    </p>
  )
}

type Shown = {
  isLoading: boolean
  isStale?: boolean
  readAt?: number | null
  error: ApiError | null
  again: () => void
}

/** Renders the loading, error and stale states of a cluster list, and the children once there is data. */
export function ClusterFrame({ source, rows = 3, children }: { source: Shown; rows?: number; children: ReactNode }) {
  if (source.error || source.isLoading)
    return <QueryBoundary query={{ data: undefined, error: source.error, refetch: source.again }} rows={rows} />
  if (!source.isStale || !source.readAt) return children
  return (
    <>
      <StaleNote readAt={source.readAt} />
      <div className="text-ink-3">{children}</div>
    </>
  )
}
