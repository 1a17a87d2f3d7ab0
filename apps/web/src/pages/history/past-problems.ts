import { type HistoryProblem, ruleTraitsOf } from '@steward/contracts'
import type { Intent } from './intents.ts'

/** A shorter warning is a state between two steps of a change, such as a disk that is not yet resized. */
const passingSec = 60
const sameEventSec = 600

/** Notices are advice, which did not happen at any time. An unexpected reboot is the exception. */
export const isEvent = ({ rule, severity, at, endedAt }: HistoryProblem): boolean =>
  ruleTraitsOf(rule).node === 'rebooted' ||
  severity === 'critical' ||
  (severity === 'warning' && (endedAt ?? Infinity) - at >= passingSec)

/** Whether the problem already describes this reboot or outage of a node, in more detail. */
export function tellsOf({ rule, params, at, endedAt }: HistoryProblem, intent: Intent): boolean {
  if (!('change' in intent) || intent.change.id !== params['node']) return false
  const { what, to } = intent.change
  const isNear = (time: number | null) => time !== null && Math.abs(intent.at - time) <= sameEventSec
  if (what === 'restarted') return ruleTraitsOf(rule).node === 'rebooted' && isNear(at)
  return ruleTraitsOf(rule).node === 'offline' && (what === 'away' ? isNear(endedAt) : to === 'offline' && isNear(at))
}
