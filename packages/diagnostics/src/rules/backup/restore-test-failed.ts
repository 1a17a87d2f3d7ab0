import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/** The last restore test that reached a verdict has found the guest's backup unusable. */
export const restoreTestFailed = defineRule({
  id: 'restore-test-failed',
  area: 'backup',
  severity: 'warning',
  causedBy: [],
  needs: ['guests', 'restoreTests'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no restore tests of Steward',
  fix: 'replace-untestable-backup',
  repairs: [page('show-tests', 'backups/tests')],
  alsoRepairedBy: ['guest-backup', 'backup-job-run', 'backup-job-edit', 'restore-test'],
  check: ({ guests, restoreTests }) =>
    restoreTests.value.failed.flatMap(({ vmid, run, volume, reason }) => {
      const guest = guests.value.find((candidate) => candidate.vmid === vmid)
      if (!guest) return []
      return [
        {
          subject: guestSubject(guest),
          // No other backup is known to be good.
          ...(guest.lastBackup?.at === null && { severity: 'critical' as const }),
          params: { ...guestParams(guest), run, volume },
          evidence: [evidenceFrom(restoreTests, volume, reason)],
        },
      ]
    }),
})
