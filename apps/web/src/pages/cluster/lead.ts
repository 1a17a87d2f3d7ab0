import type { QuorumFacts } from '@steward/contracts'
import type { T } from '../../messages/index.ts'

export function leadOf(t: T, { state, unknown, present, expected, needed }: QuorumFacts): string | undefined {
  if (unknown === 'no-right') return undefined
  // Also the state of a cluster that was just created, whose node does answer.
  if (unknown === 'not-read-yet') return t('cluster:lead-reading')
  return t(`cluster:lead-${state}`, { present: present ?? '?', total: expected ?? '?', needed: needed ?? '?' })
}
