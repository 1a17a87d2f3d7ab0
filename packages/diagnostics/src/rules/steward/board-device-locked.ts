import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * A tablet's key is rotated at each visit. If an old key is used again, it was copied, or the browser was restored from
 * a backup.
 */
export const boardDeviceLocked = defineRule({
  id: 'board-device-locked',
  area: 'steward',
  severity: 'warning',
  // A locked device cannot be unlocked.
  notification: { end: 'device-removed' },
  causedBy: [],
  needs: ['lockedDevices'],
  settings: {},
  atOnce: true,
  onlyInTests: 'a simulated world has no household boards',
  fix: 'pair-device-again',
  repairs: [page('open-settings', '/settings/boards')],
  check: ({ lockedDevices }) =>
    lockedDevices.value.map(({ id, name }) => ({
      subject: { kind: 'steward', id: `boards/${id}` },
      params: { device: name },
      evidence: [evidenceFrom(lockedDevices, 'key', 'used again after it was replaced')],
    })),
})
