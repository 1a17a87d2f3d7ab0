import { diagnoseGuest, plan, showBlockingRule, when } from '@steward/causes/repairs'
import { endOfOutage } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { findPageBlock, firewallInputs } from '../../helpers/firewall.ts'
import { explanationOf } from '../../helpers/guest-causes.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'
import { pageEvidence, pageParams } from '../../helpers/web-pages.ts'

/** The problem, and so its notification, waits this long for the diagnosis. */
const diagnosisSec = 10

const reboot = plan('reboot', 'guest-power', ({ vmid }) => ({ vmid, action: 'reboot', awaitPage: true }))

/** A web server answers so if the application behind it has stopped. */
const rebootStoppedApplication = when(
  ({ values: { cause, status } }) => !cause && [502, 503, 504].includes(Number(status)),
  reboot,
)

/** The service may have stopped, but only a look inside shows that. */
const rebootIfUnexplained = when(
  ({ values: { context = 'silent', status, cause = 'page-refused', failure } }) =>
    !status && context === 'silent' && cause === 'page-refused' && failure !== 'name-not-found' && failure !== 'tls',
  reboot,
)

/** PVE calls a guest running although the application in it has stopped. Its confirmed web page shows the difference. */
export const guestPageDown = defineRule({
  id: 'guest-page-down',
  area: 'power',
  severity: 'warning',
  causedBy: ['guest-network', 'guest-memory', 'guest-cpu', 'network', 'firewall'],
  needs: ['guests'],
  wants: ['pageDiagnoses', 'firewall', ...firewallInputs],
  // Three failed checks have confirmed it.
  atOnce: true,
  onlyInTests: 'a user has to confirm the web page first',
  impact: 'outage',
  fix: 'restart-service',
  repairs: [showBlockingRule, rebootStoppedApplication, diagnoseGuest, rebootIfUnexplained],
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
  check: (inputs, { passed }) =>
    guestsDownFor('web-page', inputs.guests).flatMap((guest) => {
      const { webPage, pageCheck } = guest
      if (webPage === null || pageCheck === null) return []
      const diagnosis = isMissingInput(inputs.pageDiagnoses) ? undefined : inputs.pageDiagnoses.value.get(guest.id)
      const block = pageCheck.status === null ? findPageBlock(guest, inputs) : null
      // The headline already has the status and the firewall's rule.
      const cause = block || diagnosis?.cause?.id === 'page-http-error' ? null : diagnosis?.cause
      return {
        ...(diagnosis?.isRunning && { unsure: !passed(diagnosis.startedAt, diagnosisSec) }),
        ...(cause && { explanation: explanationOf(cause) }),
        subject: guestSubject(guest),
        ...(pageCheck.since !== null && { began: pageCheck.since }),
        params: {
          ...guestParams(guest),
          ...pageParams(webPage, pageCheck),
          ...block,
          ...(cause && { cause: cause.id }),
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
