import { deleteSnapshot, forceDeleteSnapshot, showSnapshots } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import type { RuleInput, InputReading, Snapshot } from '../../../engine/rule-input.ts'
import { explainTask } from '../../../helpers/explanations.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'
import { knowledgeInputs } from '../../../helpers/knowledge.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { guestsWithSnapshots } from '../../../helpers/snapshots.ts'

/** The polling interval for snapshots. One that is incomplete in two readings is not merely being created. */
const readEverySec = 7200

/**
 * The creation or removal of a snapshot never finished: PVE keeps `snapstate` in its section of the configuration
 * (pve-guest-common: src/PVE/AbstractConfig.pm).
 */
export const snapshotUnfinished = defineRule({
  id: 'snapshot-unfinished',
  area: 'guest',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['takes-snapshot', 'rolls-back-snapshot'] },
  needs: ['guests', 'snapshots', 'tasks'],
  wants: knowledgeInputs,
  confirmSec: readEverySec + 300,
  fix: 'remove-unfinished-snapshot',
  repairs: [deleteSnapshot, forceDeleteSnapshot, showSnapshots],
  check: (facts) =>
    guestsWithSnapshots(facts).flatMap(({ guest, part, snapshots }) => {
      const open = snapshots.filter(({ snapstate }) => snapstate !== undefined && snapstate !== '')
      if (open.length === 0 || wasBusy(guest.id, part, facts.tasks)) return []
      const [last] = facts.tasks.value
        .filter(({ subject, type }) => subject === guest.id && type.endsWith('snapshot'))
        .toSorted((a, b) => b.startedAt - a.startedAt)
      return [
        {
          subject: guestSubject(guest, 'snapshots'),
          explanation: last?.state === 'failed' ? explainTask(facts, last) : undefined,
          params: { ...guestParams(guest), count: open.length, snapshots: joinSorted(open.map(({ name }) => name)) },
          evidence: open.map(({ name, snapstate }) => evidenceFrom(part, `snapstate of ${name}`, snapstate)),
        },
      ]
    }),
})

/**
 * Whether a snapshot task was running for this guest at the time of the reading, in which case an incomplete snapshot
 * is normal.
 */
const wasBusy = (guest: string, { readAt }: InputReading<readonly Snapshot[]>, tasks: RuleInput['tasks']) =>
  tasks.value.some(
    (task) =>
      task.subject === guest &&
      /snapshot|rollback/.test(task.type) &&
      task.startedAt <= readAt &&
      (task.endedAt ?? Infinity) >= readAt,
  )
