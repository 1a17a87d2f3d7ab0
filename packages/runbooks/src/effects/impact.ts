import type { RunImpact } from '@steward/contracts'
import { mergeAffected } from './affected.ts'

const downtimes: readonly RunImpact['downtime'][] = ['none', 'maybe', 'paused', 'restart', 'off', 'for-good']
const losses: readonly RunImpact['data'][] = [
  'none',
  'settings',
  'identity',
  'old-backups',
  'unsaved-work',
  'if-rolled-back',
  'if-alive',
  'lost',
]

const byLoss = (a: RunImpact, b: RunImpact): number => losses.indexOf(b.data) - losses.indexOf(a.data)
const byDowntime = (a: RunImpact, b: RunImpact): number => downtimes.indexOf(b.downtime) - downtimes.indexOf(a.downtime)

/**
 * Combines impacts into the longest downtime and the greatest data loss. The explanation is that of the worst impact;
 * the first wins a tie.
 */
export function worstImpact(first: RunImpact, ...others: readonly RunImpact[]): RunImpact {
  const all = [first, ...others]
  const [worst = first] = all.toSorted((a, b) => byLoss(a, b) || byDowntime(a, b))
  const [longest = first] = all.toSorted(byDowntime)
  const affected = mergeAffected(all.flatMap((impact) => impact.affected ?? []))
  return {
    ...(affected.length > 0 && { affected }),
    ...(all.some(({ irreversible }) => irreversible) && { irreversible: true }),
    downtime: longest.downtime,
    data: worst.data,
    says: worst.says ?? longest.says ?? first.says,
  }
}
