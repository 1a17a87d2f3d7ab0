import { evidenceFrom } from '../engine/evidence.ts'
import type { RuleInput } from '../engine/rule-input.ts'

export const scheduleFindings = (schedules: RuleInput['schedules'], wanted: 'failed' | 'stopped') =>
  schedules.value
    .filter(({ state }) => state === wanted)
    .map(({ id, action, target, reason }) => ({
      subject: { kind: 'steward' as const, id: `schedules/${id}` },
      // A schedule for all guests has no names while there is no guest.
      params: { id, target, reason, context: target === '' ? 'unnamed' : action },
      evidence: [evidenceFrom(schedules, 'result', reason)],
    }))
