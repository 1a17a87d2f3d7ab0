import { openChange } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * A node can only join a cluster without guests, so a guest that was not restored afterwards exists only as a backup.
 */
export const guestNotRestored = defineRule({
  id: 'guest-not-restored',
  area: 'backup',
  severity: 'critical',
  causedBy: [],
  needs: ['removedGuests'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no changes of Steward',
  impact: 'outage',
  fix: 'restore-removed-guest',
  repairs: [openChange],
  alsoRepairedBy: ['guest-restore', 'backup-restore'],
  check: ({ removedGuests }) =>
    removedGuests.value
      .filter(({ hasFailed }) => !hasFailed)
      .map(({ run, vmid, name, node, archive, isHere }) => ({
        subject: { kind: 'guest', id: `${vmid}/restore` },
        params: { run, vmid, name, node, archive, storage: archive.split(':')[0] ?? '', here: Number(isHere) },
        evidence: [evidenceFrom(removedGuests, 'backup', archive)],
      })),
})
