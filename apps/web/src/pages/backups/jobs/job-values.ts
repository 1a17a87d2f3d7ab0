import type { BackupJobRow, InputOf } from '@steward/contracts'
import { retentionSpans, type RetentionSpan } from './job-text.ts'

type Input = InputOf<'backup-job-edit'>
export const modes = ['snapshot', 'suspend', 'stop'] as const

/** A job as its form shows it. */
export type JobValues = {
  comment: string
  schedule: string
  storage: string
  mode: string
  selection: string
  /** VMIDs, for the selections `some` and `all`. */
  included: readonly number[]
  excluded: readonly number[]
  pool: string
  limitMibPerSec: string
  fleecingStorage: string
  /** `own` rules, those of the `storage`, or keep `all`. */
  retention: string
  keep: Readonly<Partial<Record<RetentionSpan, string>>>
}

export function toJobValues(job: BackupJobRow): JobValues {
  const rules = job.keep ?? job.storageKeep ?? {}
  return {
    comment: job.comment,
    schedule: job.schedule,
    storage: job.storage ?? '',
    mode: job.mode ?? '',
    selection: job.selection,
    included: job.selection === 'some' ? job.vmids : job.guests,
    excluded: job.selection === 'all' ? job.vmids : [],
    pool: job.pool ?? '',
    limitMibPerSec: job.bwlimit ? String(Number((job.bwlimit / 1024).toFixed(3))) : '',
    fleecingStorage: job.fleecingStorage ?? '',
    retention: job.keep === null ? 'storage' : Object.keys(job.keep).length > 0 ? 'own' : 'all',
    keep: Object.fromEntries(retentionSpans.map((span) => [span, String(rules[`keep-${span}`] ?? '')])),
  }
}

export const isCount = (text = ''): boolean => /^\d{0,4}$/.test(text.trim())

/** null follows the storage. */
export function rulesOf({ retention, keep }: JobValues): Record<string, number> | null {
  if (retention !== 'own') return retention === 'all' ? {} : null
  const counts = retentionSpans.map((span) => [`keep-${span}`, Number(keep[span])] as const)
  return Object.fromEntries(counts.filter(([, count]) => count > 0))
}

export function invalidFields(values: JobValues): Set<'schedule' | 'guests' | 'pool' | 'keep' | 'limit'> {
  const { schedule, selection, included, pool, retention, keep } = values
  const hasRule = Object.values(keep).every(isCount) && Object.keys(rulesOf(values) ?? {}).length > 0
  return new Set([
    ...(schedule.trim() === '' ? (['schedule'] as const) : []),
    ...(selection === 'some' && included.length === 0 ? (['guests'] as const) : []),
    ...(selection === 'pool' && pool === '' ? (['pool'] as const) : []),
    ...(retention === 'own' && !hasRule ? (['keep'] as const) : []),
    ...(/^\d{0,6}(\.\d{1,3})?$/.test(values.limitMibPerSec.trim()) ? [] : (['limit'] as const)),
  ])
}

const sorted = (vmids: readonly number[]) => vmids.toSorted((a, b) => a - b)

/** Each part is sent as a whole, or not at all. */
function partsOf(values: JobValues): Omit<Input, 'id'>[] {
  const { comment, schedule, storage, mode, selection, included, excluded, pool } = values
  const rules = rulesOf(values)
  const knownMode = modes.find((known) => known === mode)
  return [
    { comment: comment.trim() },
    { schedule: schedule.trim() },
    { storage },
    knownMode ? { mode: knownMode } : {},
    selection === 'pool'
      ? { pool }
      : selection === 'all'
        ? { allExcept: sorted(excluded) }
        : { vmids: sorted(included) },
    rules ? { retention: 'own', ...rules } : { retention: 'storage' },
    { bwlimit: Math.round(Number(values.limitMibPerSec) * 1024) || null },
    { fleecingStorage: values.fleecingStorage || null },
  ]
}

/** Only what the user has changed, so that another user's edits of other options stay. null if that is nothing. */
export function toEditInput(id: string, before: JobValues, values: JobValues): Input | null {
  const former = partsOf(before)
  const changed = partsOf(values).filter((part, at) => JSON.stringify(part) !== JSON.stringify(former[at]))
  return changed.length === 0 ? null : Object.assign({ id }, ...changed)
}
