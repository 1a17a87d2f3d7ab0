import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'

/**
 * PVE removes a guest before it restores its backup. The backup that could not be unpacked is the last one to try
 * again.
 */
export const guestLostInRestore = defineRule({
  id: 'guest-lost-in-restore',
  area: 'backup',
  severity: 'critical',
  effects: 'none',
  needs: ['removedGuests'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no changes of Steward',
  fix: 'restore-other-backup',
  check: ({ removedGuests }) =>
    removedGuests.value
      .filter(({ hasFailed }) => hasFailed)
      .map(({ run, vmid, name, node, archive }) => ({
        subject: { kind: 'guest', id: `${vmid}/restore` },
        params: { run, vmid, name, node, archive, here: 1 },
        evidence: [seen(removedGuests, 'backup', archive)],
      })),
})
