import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { disksOf } from '../../../helpers/guest-config.ts'
import { guestMatch, hasSeveralNodes, isLocalStorage } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const discs = scanVms((config) =>
  nullIfEmpty(disksOf(config).filter((disk) => disk.role === 'cdrom' && disk.storage !== null)),
)

/**
 * PVE refuses to migrate a guest with a local ISO in its drive ("local cdrom image"), even if the other node has the
 * same file.
 */
export const isoLeftInDrive = defineRule({
  id: 'iso-left-in-drive',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs', 'nodes', 'storages'],
  templates: 'too',
  fix: 'eject-iso',
  repairs: [fixSettings],
  check: (facts) => {
    if (!hasSeveralNodes(facts.nodes)) return []
    return discs(facts).flatMap(({ item, held }) => {
      const drives = held.filter((disk) => isLocalStorage(facts.storages, item.guest, disk.storage))
      if (drives.length === 0) return []
      const keys = drives.map((disk) => disk.key)
      return [
        guestMatch(item, keys, {
          params: { drives: joinSorted(keys) },
          evidence: drives.map((disk) => evidenceFrom(facts.storages, `${disk.storage} shared`, false)),
        }),
      ]
    })
  },
})
