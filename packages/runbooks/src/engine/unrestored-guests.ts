import type { GuestKind } from '@steward/contracts'
import type { Runbook } from '../define-runbook.ts'
import { isActive, outputLookupFor, mayHaveChanged, type RunRecord } from './record.ts'
import { resolveTextRefs, isSecret } from '../text.ts'

/** A guest that a run has removed for a restore that did not succeed. */
export type UnrestoredGuest = { vmid: number; name: string; node: string; kind: GuestKind; archive: string }

/**
 * The guests that a run has removed and not restored. Empty while the run is active, because the restore is still to
 * come.
 */
export function unrestoredGuestsOf(run: RunRecord, book: Runbook): UnrestoredGuest[] {
  if (isActive(run)) return []
  const recordOf = (id: string) => run.steps.find((step) => step.id === id)
  const known = outputLookupFor(run)
  return book.steps(run.input, run.facts, known).flatMap(({ id, restoresGuest: bringsBack }) => {
    const removed = bringsBack && recordOf(bringsBack.removedBy)
    const isGone = removed !== undefined && mayHaveChanged(removed) && removed.state !== 'undone'
    if (!bringsBack || !isGone || recordOf(id)?.proven) return []
    const { vmid, name, node, kind } = bringsBack.guest
    const archive = resolveTextRefs(bringsBack.archive, (ref) => (isSecret(ref) ? null : String(known(ref))))
    return typeof archive === 'string' ? [{ vmid, name, node, kind, archive }] : []
  })
}
