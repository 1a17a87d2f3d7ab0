import { diagnoseGuest, page, when } from '@steward/causes/repairs'
import { toParams } from '@steward/messages'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { explanationOf } from '../../helpers/guest-causes.ts'
import { reportSubject } from '../../helpers/tile-reports.ts'
import { phrase } from '../../messages/phrases.ts'

const slowPage = 'guests/{{vmid}}/diagnose?symptom=slow'

/** The household notices what no check does, such as a film that stutters. */
export const boardTileReported = defineRule({
  id: 'board-tile-reported',
  area: 'steward',
  severity: 'warning',
  reveals: 'cause',
  // The guest's diagnosis shows the load, and measures it again after the repair.
  notification: { opensRepair: true },
  effects: { optOut: { from: 'all', reason: 'a press without a PIN must not hold back a change' } },
  causedBy: [],
  needs: ['tileReports'],
  atOnce: true,
  pastEvent: 'expires',
  onlyInTests: 'a simulated world has no household boards',
  fix: 'check-tile-report',
  repairs: [
    when(({ values: { context } }) => context !== 'slow', diagnoseGuest),
    when(({ values: { context } }) => context === 'slow', page('diagnose', slowPage)),
    when(({ values: { context } }) => context === 'slow', page('diagnose-that-minute', `${slowPage}&at={{reported}}`)),
    when(({ vmid }) => vmid === undefined, page('open-settings', '/settings/boards')),
  ],
  check: ({ tileReports }) =>
    tileReports.value
      .filter(({ diagnosis, end }) => diagnosis !== 'running' && end === null)
      .map(({ id, vmid, at, tileName, deviceName, complaint, diagnosis, cause }) => ({
        subject: reportSubject({ id, vmid }),
        began: at,
        ...(cause && { explanation: explanationOf(cause, cause.detail) }),
        params: {
          target: tileName,
          device: deviceName,
          reported: at,
          ...(complaint === 'slow' && { context: 'slow' }),
          ...(!cause &&
            toParams('because', phrase(diagnosis === 'complete' ? 'cause-not-found' : 'cause-not-checked'))),
        },
        evidence: [
          evidenceFrom({ ...tileReports, readAt: at }, 'report', complaint),
          ...(cause?.evidence.length
            ? [evidenceFrom({ ...tileReports, readAt: at }, cause.check, cause.evidence.join('; '))]
            : []),
        ],
      })),
  whenAbsent: ({ subject, inputs: { tileReports } }) =>
    !isMissingInput(tileReports) &&
    tileReports.value.some((report) => report.end?.isFixed && reportSubject(report).id === subject.id)
      ? 'repaired'
      : 'obsolete',
})
