import { form, withValues } from '@steward/causes/repairs'
import { isCloudInitVolume, parseDisk } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { cloudInitDriveOf } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../helpers/scan-configs.ts'

const setting = /^(ciuser|cipassword|sshkeys|cicustom|ipconfig\d+)$/

/** Finds the cloud-init keys of VMs that have no cloud-init drive, not even a pending one. */
const settingsWithoutDrive = scanVms((config) => {
  const { values, pending } = config
  const keys = Object.keys(values).filter((key) => setting.test(key) && values[key] !== '')
  if (pending.some((row) => isCloudInitVolume(parseDisk(row.key, row.pending ?? '').volume))) return null
  return cloudInitDriveOf(config) === null ? nullIfEmpty(keys) : null
})

/**
 * Cloud-init settings only reach the guest through the cloud-init drive, which some users remove on purpose after the
 * first boot.
 */
export const cloudInitDriveMissing = defineRule({
  id: 'cloud-init-drive-missing',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['guest-disks', 'cloud-init'],
  needs: ['guests', 'guestConfigs'],
  fix: 'move-cloud-init-drive',
  repairs: [
    withValues(
      () => ({ drive: 'cloudinit' }),
      form('add-drive', 'guest-system-drive', { vmid: 'vmid', drive: 'drive' }),
    ),
  ],
  check: (facts) =>
    // Only names are shown, because a value may be a password.
    settingsWithoutDrive(facts).map(({ item, held: keys }) =>
      guestMatch(item, [], {
        params: { keys: joinSorted(keys) },
        evidence: [evidenceFrom(item.part, 'settings', joinSorted(keys))],
      }),
    ),
})
