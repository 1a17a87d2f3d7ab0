import type { HistoryProblem } from '@steward/contracts'
import type { Intent } from './intents.ts'

/** A shorter warning is a state between two steps of a change, such as a disk that is not yet resized. */
const passingSec = 60
const sameBootSec = 600
const rebootRules = new Set(['node-rebooted-lately', 'node-reset', 'ha-reset-node'])

/** Notices are advice, which did not happen at any time. An unexpected reboot is the exception. */
export const isEvent = ({ rule, severity, at, endedAt }: HistoryProblem): boolean =>
  rebootRules.has(rule) ||
  severity === 'critical' ||
  (severity === 'warning' && (endedAt ?? Infinity) - at >= passingSec)

/** Whether the problem already tells of this reboot, and says more about it. */
export const tellsOfReboot = ({ rule, params, at }: HistoryProblem, intent: Intent): boolean =>
  rebootRules.has(rule) &&
  'change' in intent &&
  intent.change.what === 'restarted' &&
  intent.change.id === params['node'] &&
  Math.abs(intent.at - at) <= sameBootSec
