import type { FindingRow } from '@steward/contracts'
import { showTaskLog, startGuest } from '@steward/causes/repairs'
import { whenStarted } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { explainTask } from '../../helpers/explanations.ts'
import { disksOf } from '../../helpers/guest-config.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { knowledgeInputs } from '../../helpers/knowledge.ts'
import { isPowerTask, isStartTask, wasTaskInterrupted } from '../../helpers/task-kinds.ts'

/** Whether a start only failed because the guest was already running or is on another node. */
const isNoFailure = (exit: string | null) => /already running|configuration file .* does not exist/i.test(exit ?? '')

/** Rules that say that the guest is off, or predict that its start fails. */
const sameOutage = [
  'guest-down-unexpectedly',
  'guest-lost-with-node',
  'bridge-missing-on-node',
  'vcpus-over-node',
  'memory-over-node',
]

function disabledStorageProblems(vmid: string, { guestConfigs }: Pick<RuleInputs, 'guestConfigs'>): string[] {
  const config = isMissingInput(guestConfigs) ? undefined : guestConfigs.read.get(vmid)
  return (config ? disksOf(config.value) : []).flatMap(({ storage, role }) =>
    storage === null || role === 'unused' ? [] : [`storage-disabled-in-use:storage/${storage}`],
  )
}

/** Reports a guest that is still off after its last start failed. It will not start by itself. */
export const guestStartFailed = defineRule({
  id: 'guest-start-failed',
  area: 'power',
  severity: 'warning',
  traits: { backupMayHelp: true },
  causedBy: ['guest-start', 'storage-access', 'network', 'packages'],
  needs: ['tasks', 'guests'],
  wants: knowledgeInputs,
  settings: { within: { unit: 'hours', home: 72, production: 72, min: 1, max: 720 } },
  lasting: true,
  impact: 'outage',
  fix: 'check-start',
  repairs: [showTaskLog, startGuest],
  alsoRepairedBy: ['guest-repair-start', 'node-start-delay'],
  whenAbsent: whenStarted,
  check: ({ tasks, guests, ...inputs }, { now, settings }) =>
    guests.value.flatMap((guest) => {
      if (guest.state !== 'stopped' || guest.template) return []
      const own = tasks.value.filter(
        (task) => task.subject === guest.id && isPowerTask(task.type) && !isNoFailure(task.exit),
      )
      // A later successful stop or shutdown proves that the guest was running.
      const last = own
        .toSorted((a, b) => b.startedAt - a.startedAt)
        .find(({ type, state }) => isStartTask(type) || state === 'ok')
      if (
        !last ||
        !isStartTask(last.type) ||
        last.state !== 'failed' ||
        wasTaskInterrupted(last.exit) ||
        now - last.startedAt > settings.within * 3600
      )
        return []
      const explanation = explainTask(inputs, last)
      return [
        {
          subject: guestSubject(guest),
          began: last.endedAt ?? last.startedAt,
          includes: [
            ...sameOutage.map((rule) => `${rule}:guest/${guest.id}`),
            `task-failed-repeatedly:guest/${guest.id}/${last.type}`,
            ...(explanation?.cause?.id === 'storage-disabled' ? disabledStorageProblems(guest.id, inputs) : []),
          ],
          explanation,
          params: {
            ...guestParams(guest),
            error: last.exit ?? '–',
            ...(guest.kind === 'lxc' && { context: 'container' }),
          },
          evidence: [evidenceFrom(tasks, last.id, last.exit), evidenceFrom(guests, 'state', guest.rawState)],
        },
      ]
    }),
})

export const isFailedStartOf = ({ rule, params }: Pick<FindingRow, 'rule' | 'params'>, vmid: number): boolean =>
  rule === 'guest-start-failed' && String(params['guest']) === String(vmid)
