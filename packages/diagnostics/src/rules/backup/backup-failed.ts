import { backUpNow, buildRepairs, showTaskLog } from '@steward/causes/repairs'
import type { Explanation, GuestWithoutMetrics } from '@steward/contracts'
import { defineRule, subjectKey, type RuleMatch } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { type FailedBackupTask, isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { jobById, jobParams, jobSubject } from '../../helpers/backup-jobs.ts'
import { explainFailure } from '../../helpers/explanations.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { knowledgeInputs } from '../../helpers/knowledge.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/**
 * A job's failure stays until that job's storage has a new backup of the guest; `within` only ends other failures. A
 * task that failed as a whole is one problem, of its job or else of its node. Damaged backups have their own rules.
 */
export const backupFailed = defineRule({
  id: 'backup-failed',
  area: 'backup',
  severity: 'warning',
  // Up to 0.7, a failed job was one problem of its node.
  formerId: ({ node }) => `backup-failed:node/${node}/job/vzdump`,
  traits: { logUnit: null },
  causedBy: ['backup-jobs', 'storage-access', 'guest-disks'],
  effects: {
    optOut: { from: 'dependents', reason: 'a backup that broke off says nothing about the other guests of its node' },
  },
  needs: ['guests', 'backupResults'],
  wants: [...knowledgeInputs, 'backupJobs'],
  settings: { within: { unit: 'days', home: 7, production: 7, min: 1, max: 60 } },
  fix: 'check-backup',
  repairs: [showTaskLog, backUpNow],
  alsoRepairedBy: ['guest-backup', 'backup-job-run', 'backup-job-edit'],
  check: ({ guests, backupResults, ...inputs }, { now, settings }) => {
    const rows = new Map(guests.value.map((guest) => [guest.id, guest]))
    const isRecent = (at: number) => now - at <= settings.within * 86_400
    const about = (
      task: FailedBackupTask,
      params: RuleMatch['params'] = {},
      { vmid, at: failedAt }: { vmid?: number; at?: number } = {},
    ) => {
      const { upid, node, error, line, excerpt, storage } = task
      const failure = {
        type: 'vzdump',
        status: line === null ? error : null,
        log: excerpt ?? (line === null ? [] : [line]),
      }
      const explanation = explainFailure(inputs, task, {
        failure,
        upid,
        node,
        vmid,
        failedAt,
        storage: storage ?? undefined,
      })
      return {
        params: { node, error: error ?? '–', about: error ?? '–', ...params },
        explanation: withCurrentLock(
          withoutRemovedStorage(explanation, { storage, vmid }, inputs),
          rows.get(String(vmid)),
        ),
        evidence: [evidenceFrom(backupResults, upid, error)],
      }
    }
    const { failures, aborted } = backupResults.value
    const matches = [
      ...failures.flatMap(({ vmid, job, cause, since: began, at, task }): RuleMatch[] => {
        const guest = rows.get(vmid)
        if (!guest || !task || (job === null && !isRecent(at))) return []
        if (cause === 'aborted' && job !== null)
          return [
            {
              subject: jobSubject({ id: job }),
              began,
              ...about(task, { ...jobParams(jobById(inputs.backupJobs, job)), context: 'job' }, { at }),
            },
          ]
        const origin = job === null ? { context: 'guest' } : { job, context: 'scheduled' }
        return [
          {
            subject: guestSubject(guest),
            began,
            ...about(task, { ...guestParams(guest), about: guest.name ?? vmid, ...origin }, { vmid: guest.vmid, at }),
          },
        ]
      }),
      ...aborted
        .filter(({ at }) => isRecent(at))
        .map((task) => ({ subject: nodeSubject(`${task.node}/job`, 'vzdump'), began: task.at, ...about(task) })),
    ]
    return [...Map.groupBy(matches, ({ subject }) => subjectKey(subject)).values()].flatMap(([first]) => first ?? [])
  },
})

/** An unlock leaves no task, so the guest's row shows it long before its configuration is read again. */
function withCurrentLock(explanation: Explanation, guest: GuestWithoutMetrics | undefined): Explanation {
  const { cause } = explanation
  if (cause?.id !== 'guest-locked' || !guest || guest.unknown !== null || guest.lock !== null) return explanation
  const repairs = buildRepairs([backUpNow], { vmid: guest.vmid, values: {} })
  return { ...explanation, cause: { ...cause, isGone: true }, repairs }
}

/** The guest still lacks its backup, but a storage that was removed cannot be repaired. */
function withoutRemovedStorage(
  explanation: Explanation,
  { storage, vmid }: { storage: FailedBackupTask['storage']; vmid: number | undefined },
  { storageConfig }: Pick<RuleInputs, 'storageConfig'>,
): Explanation {
  if (!storage || isMissingInput(storageConfig) || storageConfig.value.some((row) => row.storage === storage))
    return explanation
  return { ...explanation, repairs: buildRepairs([backUpNow], { vmid, values: {} }) }
}
