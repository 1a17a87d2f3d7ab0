import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * PVE removes a guest before restoring it from a backup, so a failed restore loses the guest. The backup that could not
 * be unpacked should be the last choice for another attempt.
 */
export const guestLostInRestore = defineRule({
  id: 'guest-lost-in-restore',
  area: 'backup',
  severity: 'critical',
  causedBy: [],
  needs: ['removedGuests'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no changes of Steward',
  impact: 'outage',
  fix: 'restore-other-backup',
  repairs: [page('open-backups', 'backups/removed')],
  alsoRepairedBy: ['guest-restore', 'backup-restore'],
  check: ({ removedGuests }) =>
    removedGuests.value
      .filter(({ hasFailed }) => hasFailed)
      .map(({ run, vmid, name, node, archive }) => ({
        subject: { kind: 'guest', id: `${vmid}/restore` },
        params: { run, vmid, name, node, archive, here: 1 },
        evidence: [evidenceFrom(removedGuests, 'backup', archive)],
      })),
})
