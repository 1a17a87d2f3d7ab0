import { editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { disksOf } from '../../helpers/guest-config.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/**
 * PVE opens every drive before a start, including ISO images: "storage '…' does not exist" (pve-storage:
 * src/PVE/Storage.pm).
 */
export const storageGoneInUse = defineRule({
  id: 'storage-gone-in-use',
  area: 'storage',
  severity: 'warning',
  causedBy: ['storage-access'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'goneStorages'],
  fix: 'leave-storage',
  repairs: [editHardware],
  alsoRepairedBy: ['guest-disk-move', 'guest-disk-detach', 'guest-cd', 'replication-create', 'guest-repair-start'],
  check: ({ guests, guestConfigs, goneStorages }) =>
    goneStorages.value.flatMap((storage) =>
      guests.value.flatMap((guest) => {
        const config = guestConfigs.read.get(guest.id)
        if (!config) return []
        const drives = disksOf(config.value).filter((disk) => disk.storage === storage && disk.role !== 'unused')
        const [first] = drives
        if (!first) return []
        return [
          {
            subject: guestSubject(guest),
            params: { ...guestParams(guest), storage, drive: drives.map(({ key }) => key).join(', ') },
            evidence: [
              evidenceFrom(config, first.key, first.volume),
              evidenceFrom(goneStorages, storage, 'does not exist'),
            ],
          },
        ]
      }),
    ),
})
