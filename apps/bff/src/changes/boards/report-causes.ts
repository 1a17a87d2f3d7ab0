import type { GuestCause, GuestDiagnosis, GuestRow, TileComplaint } from '@steward/contracts'

/** A setting without a measured effect explains no report: a wrong cause is worse than none. */
export const causeOfComplaint = (
  { causes }: Pick<GuestDiagnosis, 'causes'>,
  complaint: TileComplaint,
): GuestCause | null =>
  causes.find(
    ({ symptom, certainty, mayBeIntended }) =>
      (complaint === 'broken' || symptom === 'slow') && (certainty === 'certain' || !mayBeIntended),
  ) ?? null

/** A cause is also missing if its check could not run, so the check must have passed. */
export function isCauseGone(
  cause: GuestCause,
  { isComplete, symptoms }: Pick<GuestDiagnosis, 'isComplete' | 'symptoms'>,
): boolean {
  const result = isComplete ? symptoms.find(({ symptom }) => symptom === cause.symptom) : undefined
  if (cause.symptom === 'stuck') return result?.state === 'nothing-found'
  return result?.checks.find(({ id }) => id === cause.check)?.state === 'ok'
}

export const stoppedCauseId = 'guest-stopped'

/** To the diagnosis, a stopped guest has no fault. To the household it does. */
export function stoppedCause({ vmid, name }: Pick<GuestRow, 'vmid' | 'name'>): GuestCause {
  const title = { en: `${name ?? vmid} is stopped`, 'zh-CN': `${name ?? vmid} 已停止` }
  return {
    id: stoppedCauseId,
    symptom: 'boot',
    check: 'state',
    certainty: 'certain',
    mayBeIntended: true,
    headline: title,
    title,
    detail: { en: 'The guest was not running at the time of the report', 'zh-CN': '报告时该客户机未在运行' },
    evidence: [],
    remedy: { en: 'Start the guest', 'zh-CN': '启动客户机' },
    repairs: [
      {
        kind: 'plan',
        label: { en: 'Start', 'zh-CN': '启动' },
        runbook: 'guest-power',
        input: { vmid, action: 'start' },
      },
    ],
  }
}

const otherWork = new Set([
  'backup-running',
  'task-running',
  'pool-scanning',
  'neighbor-disk-load',
  'neighbor-cpu-load',
])

export const isOtherWork = (cause: GuestCause | null): boolean => cause !== null && otherWork.has(cause.id)
