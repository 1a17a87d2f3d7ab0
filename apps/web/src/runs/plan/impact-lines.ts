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
    ...dataLines(t, data, affected),
    ...named,
    ...(downtime === 'none' || downtime === 'maybe' || named.length > 0 || says ? [] : [t(`run:downtime-${downtime}`)]),
    ...(irreversible ? [t('run:irreversible')] : []),
  ]
}

function dataLines(t: T, data: RunImpact['data'], affected: NonNullable<RunImpact['affected']>): string[] {
  // The plan shows the settings themselves.
  if (data === 'none' || data === 'settings') return []
  if (data === 'lost' && affected.some(({ how }) => losses.has(how))) return []
  if (data !== 'unsaved-work') return [t(`run:data-${data}`)]
  // A node's guests are asked to shut down, and its plan says what becomes of those that do not.
  if (affected.some(({ how }) => how === 'node-down')) return []
  const names = affected.flatMap(({ how, name }) => (how === 'off' || how === 'restarted' ? name : [])).join(', ')
  return names === '' ? [] : [t('run:data-unsaved-work', { names })]
}
