import { plan } from '@steward/causes/repairs'
import { endOfOutage } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'
import { pageEvidence, pageParams } from '../../helpers/web-pages.ts'

/** PVE calls a guest running although the application in it has stopped. Its confirmed web page shows the difference. */
export const guestPageDown = defineRule({
  id: 'guest-page-down',
  area: 'power',
  severity: 'warning',
  needs: ['guests'],
  // Three failed checks have confirmed it.
  atOnce: true,
  onlyInTests: 'a user has to confirm the web page first',
  impact: 'outage',
  fix: 'restart-service',
  repairs: [plan(['Reboot', '重启'], 'guest-power', ({ vmid }) => ({ vmid, action: 'reboot', awaitPage: true }))],
  alsoRepairedBy: ['guest-rescue', 'guest-web-page'],
  check: ({ guests }) =>
    guestsDownFor('web-page', guests).flatMap((guest) => {
      const { webPage, pageCheck } = guest
      if (webPage === null || pageCheck === null) return []
      return {
        subject: guestSubject(guest),
        ...(pageCheck.since !== null && { began: pageCheck.since }),
        params: { ...guestParams(guest), ...pageParams(webPage, pageCheck) },
        evidence: [pageEvidence(webPage, pageCheck), evidenceFrom(guests, 'state', guest.rawState)],
      }
    }),
  whenAbsent: ({ guest }) =>
    !guest?.pageCheck || guest.pageCheck.state === 'needs-approval' || guest.pageCheck.state === 'never-reached'
      ? 'obsolete'
      : guest.pageCheck.state === 'pending'
        ? 'unchecked'
        : endOfOutage(guest),
})
