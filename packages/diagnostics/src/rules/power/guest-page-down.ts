import { isBlockedByFirewall, plan, showBlockingRule, when } from '@steward/causes/repairs'
import { endOfOutage } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { findPageBlock, firewallInputs } from '../../helpers/firewall.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'
import { pageEvidence, pageParams } from '../../helpers/web-pages.ts'

/** PVE calls a guest running although the application in it has stopped. Its confirmed web page shows the difference. */
export const guestPageDown = defineRule({
  id: 'guest-page-down',
  area: 'power',
  severity: 'warning',
  causedBy: ['guest-network', 'guest-memory', 'guest-cpu', 'network', 'firewall'],
  needs: ['guests'],
  wants: ['firewall', ...firewallInputs],
  // Three failed checks have confirmed it.
  atOnce: true,
  onlyInTests: 'a user has to confirm the web page first',
  impact: 'outage',
  fix: 'restart-service',
  repairs: [
    showBlockingRule,
    when(
      (context) => !isBlockedByFirewall(context),
      plan(['Reboot', '重启'], 'guest-power', ({ vmid }) => ({ vmid, action: 'reboot', awaitPage: true })),
    ),
  ],
  alsoRepairedBy: [
    'guest-rescue',
    'guest-web-page',
    'firewall-rule-create',
    'firewall-rule-edit',
    'firewall-rule-move',
    'firewall-rule-remove',
    'firewall-options',
    'firewall-put-back',
  ],
  check: (inputs) =>
    guestsDownFor('web-page', inputs.guests).flatMap((guest) => {
      const { webPage, pageCheck } = guest
      if (webPage === null || pageCheck === null) return []
      return {
        subject: guestSubject(guest),
        ...(pageCheck.since !== null && { began: pageCheck.since }),
        params: {
          ...guestParams(guest),
          ...pageParams(webPage, pageCheck),
          ...(pageCheck.status === null && findPageBlock(guest, inputs)),
        },
        evidence: [pageEvidence(webPage, pageCheck), evidenceFrom(inputs.guests, 'state', guest.rawState)],
      }
    }),
  whenAbsent: ({ guest }) =>
    !guest?.pageCheck || guest.pageCheck.state === 'needs-approval' || guest.pageCheck.state === 'never-reached'
      ? 'obsolete'
      : guest.pageCheck.state === 'pending'
        ? 'unchecked'
        : endOfOutage(guest),
})
