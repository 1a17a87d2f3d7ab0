import { openGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { pageEvidence } from '../../helpers/web-pages.ts'

/** A link suggests that the service behind it is monitored, so say when it is not. */
export const guestPageUnchecked = defineRule({
  id: 'guest-page-unchecked',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests'],
  lasting: true,
  onlyInTests: 'a user has to confirm the web page first',
  fix: 'allow-page-checks',
  repairs: [openGuest],
  check: ({ guests }) =>
    guests.value.flatMap((guest) => {
      const { webPage: url, pageCheck: check } = guest
      if (url === null || (check?.state !== 'needs-approval' && check?.state !== 'never-reached')) return []
      return {
        subject: guestSubject(guest),
        params: { ...guestParams(guest), url, ...(check.state === 'needs-approval' && { context: 'approval' }) },
        evidence: [pageEvidence(url, check)],
      }
    }),
})
