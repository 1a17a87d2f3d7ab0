import type { FindingRow } from '@steward/contracts'

/** The object whose settings can cause the problem; null if no setting of PVE does. */
export function settingsSubjectOf({ subject: { kind, id }, params: { storage } }: FindingRow): string | null {
  if (kind === 'guest' || kind === 'node') return `${kind}/${id.split('/')[0]}`
  if (kind === 'storage') return typeof storage === 'string' ? `storage/${storage}` : null
  return kind === 'steward' || kind === 'task' ? null : 'cluster'
}
