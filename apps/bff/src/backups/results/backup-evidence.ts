import { explain } from '@steward/causes'
import type { LocalizedText } from '@steward/contracts'
import type { GuestBackupResult } from '@steward/pve-format'
import { excerptOf } from '../../pve/failures/excerpt.ts'

const explainBackup = (log: readonly string[]) => explain({ type: 'vzdump', log })
const shortLine = 400

/** Results are stored for weeks, so they only keep as much of the log as their cause needs. */
export function pickBackupEvidence(log: readonly string[]): Pick<GuestBackupResult, 'line' | 'excerpt'> {
  const { cause, lines } = explainBackup(log)
  const relevant = lines.map(({ text }) => text)
  const [line] = cause?.isConclusive ? relevant : []
  const isEnough = explainBackup(relevant).cause?.id === cause?.id
  if (isEnough && line !== undefined && line.length < shortLine) return { line }
  return { ...(line !== undefined && { line }), excerpt: isEnough ? relevant : excerptOf({ type: 'vzdump', log }) }
}

type Failed = { line?: string | null; excerpt?: readonly string[] | undefined; error?: string | null }
const reasons = new WeakMap<Failed, { reason?: LocalizedText }>()

/** The title of a failed backup's cause, as a field of a reply. */
export function backupReasonOf(failed: Failed): { reason?: LocalizedText } {
  const cached = reasons.get(failed)
  if (cached) return cached
  const { cause } = explainBackup(failed.excerpt ?? [failed.line ?? failed.error ?? ''])
  const fields = cause?.isConclusive ? { reason: cause.title } : {}
  reasons.set(failed, fields)
  return fields
}
