import type { BackupJobRow } from '@steward/contracts'
import type { T } from '../../../messages/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'

export const retentionSpans = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly'] as const
export type RetentionSpan = (typeof retentionSpans)[number]

export const jobNameOf = ({ comment, id }: BackupJobRow): string => sanitizeInlineName(comment || id, 60)

export function retentionText(t: T, rules: Readonly<Record<string, number>>): string {
  const parts = retentionSpans.flatMap((span) => {
    const number = rules[`keep-${span}`]
    return number ? [t(`backups:keeps-${span}`, { number })] : []
  })
  return parts.length === 0 ? t('backups:keepsAll') : t('backups:keeps', { list: parts.join(t('comma')) })
}

/** PVE's own notation, except that a time alone gets the word for "daily". */
export function scheduleText(t: T, { schedule, storage }: BackupJobRow): string {
  const when = /^\d{1,2}:\d\d$/.test(schedule)
    ? t('backups:daily', { time: schedule })
    : sanitizeInlineName(schedule, 60)
  return storage === null ? when : t('backups:scheduleTo', { when, storage: sanitizeInlineName(storage, 63) })
}
