import { page } from '@steward/causes/repairs'
import { endOfOutage } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams } from '../../helpers/guests.ts'

/** A service of a Compose project, or a container of Docker, has exited, keeps restarting or is unhealthy. */
export const applicationFailing = defineRule({
  id: 'application-failing',
  area: 'guest',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'a change of the guest does not depend on its applications' } },
  needs: ['guests', 'guestUpdates'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a user has to turn on the applications of a guest first',
  fix: 'repair-application',
  repairs: [page('show-application', 'guests/{{vmid}}?application={{application}}')],
  alsoRepairedBy: ['application-restart', 'application-update', 'application-rollback'],
  whenAbsent: ({ guest }) => (guest ? endOfOutage(guest) : 'obsolete'),
  check: ({ guests, guestUpdates }) =>
    (guestUpdates.value.failingApplications ?? []).flatMap(({ vmid, application, service, state }) => {
      const guest = guests.value.find((candidate) => candidate.vmid === vmid)
      if (guest?.state !== 'running') return []
      return [
        {
          subject: { kind: 'guest', id: `${vmid}/${application}` },
          params: { ...guestParams(guest), application, service, context: state },
          evidence: [evidenceFrom(guestUpdates, service, state)],
        },
      ]
    }),
})
