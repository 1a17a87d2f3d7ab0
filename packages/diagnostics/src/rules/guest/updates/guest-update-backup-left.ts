import { page } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'

/** The backup from before a failed update is protected, so no retention removes it once the guest works again. */
export const guestUpdateBackupLeft = defineRule({
  id: 'guest-update-backup-left',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'guestUpdates'],
  settings: {},
  lasting: true,
  onlyInTests: 'a simulated world has no updates by Steward',
  fix: 'remove-update-backup',
  repairs: [page('open-backups', 'guests/{{vmid}}/backups')],
  check: ({ guests, guestUpdates }) =>
    (guestUpdates.value.leftBackups ?? []).flatMap(({ vmid, volid }) => {
      const guest = guests.value.find((candidate) => candidate.vmid === vmid)
      if (!guest) return []
      return [
        {
          subject: guestSubject(guest),
          params: guestParams(guest),
          evidence: [evidenceFrom(guestUpdates, 'volid', volid)],
        },
      ]
    }),
})
