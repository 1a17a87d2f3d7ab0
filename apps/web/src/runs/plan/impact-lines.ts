import type { RunImpact } from '@steward/contracts'
import type { T } from '../../messages/index.ts'
import { translateRunMessage } from '../run-strings.ts'

const losses = new Set(['removed', 'overwritten', 'rolled-back', 'disk-deleted'])

/** What happens to which thing. A general sentence is only used for a loss or an outage that nothing else names. */
export function impactLines(t: T, { affected = [], data, downtime, irreversible, says }: RunImpact): string[] {
  const groups = [...new Set(affected.map(({ how }) => how))].filter((how) => how !== 'started')
  const named = groups.map((how) => {
    const names = affected.filter((item) => item.how === how).map(({ name }) => name)
    return translateRunMessage(t, { key: `impact.${how}`, params: { count: names.length, names: names.join(', ') } })
  })
  return [
    ...(data === 'none' || (data === 'lost' && groups.some((how) => losses.has(how))) ? [] : [t(`run:data-${data}`)]),
    ...named,
    ...(downtime === 'none' || named.length > 0 || says ? [] : [t(`run:downtime-${downtime}`)]),
    ...(irreversible ? [t('run:irreversible')] : []),
  ]
}
