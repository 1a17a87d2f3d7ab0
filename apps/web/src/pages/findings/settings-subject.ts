import type { FindingRow } from '@steward/contracts'

/** The object whose settings can cause the problem; null if no setting of PVE does. */
export function settingsSubjectOf({ rule, subject: { kind, id }, params: { storage } }: FindingRow): string | null {
  // The cause is known, and putting a setting back would not help.
  if (rule === 'guest-update-failed' || rule === 'node-reinstalled') return null
  if (kind === 'guest' || kind === 'node') return `${kind}/${id.split('/')[0]}`
  if (kind === 'storage') return typeof storage === 'string' ? `storage/${storage}` : null
  return kind === 'steward' || kind === 'task' ? null : 'cluster'
}
