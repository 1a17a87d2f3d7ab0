import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'

const daySec = 86_400

/** Security fixes have been waiting in a running guest for longer than a weekly update would leave them. */
export const guestSecurityFixesWaiting = defineRule({
  id: 'guest-security-fixes-waiting',
  area: 'guest',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'waiting updates make no change fail or do harm' } },
  needs: ['guests', 'guestUpdates'],
  settings: { age: { unit: 'days', home: 14, production: 8, min: 1, max: 365 } },
  lasting: true,
  onlyInTests: 'a simulated world has no checks for updates by Steward',
  fix: 'update-guest',
  repairs: [plan('update', 'guest-update', ({ vmid }) => ({ vmid }))],
  check: ({ guests, guestUpdates }, { passed, settings }) =>
    guestUpdates.value.securityFixes.flatMap(({ vmid, since, count, packages }) => {
      const guest = guests.value.find((candidate) => candidate.vmid === vmid)
      if (!guest || guest.state === 'stopped' || !passed(since, settings.age * daySec)) return []
      return [
        {
          subject: guestSubject(guest),
          params: { ...guestParams(guest), count, packages, days: settings.age },
          evidence: [evidenceFrom(guestUpdates, 'security fixes', packages)],
        },
      ]
    }),
})
