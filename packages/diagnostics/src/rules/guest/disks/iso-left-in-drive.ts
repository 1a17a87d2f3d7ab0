import { defineRule } from '../../../engine/define-rule.ts'
import { seen } from '../../../engine/evidence.ts'
import { disksOf } from '../../../helpers/guest-config.ts'
import { foundIn, hasSeveralNodes, isLocal } from '../../../helpers/inspected-guests.ts'
import { listed } from '../../../helpers/numbers.ts'
import { scanVms, some } from '../../../helpers/scan-configs.ts'

const discs = scanVms((config) =>
  some(disksOf(config).filter((disk) => disk.role === 'cdrom' && disk.storage !== null)),
)

/**
 * PVE refuses to migrate a guest with a local ISO in its drive ("local cdrom image"), even if the other node has the
 * same file.
 */
export const isoLeftInDrive = defineRule({
  id: 'iso-left-in-drive',
  area: 'guest',
  severity: 'notice',
  needs: ['guests', 'guestConfigs', 'nodes', 'storages'],
  fix: 'eject-iso',
  check: (facts) => {
    if (!hasSeveralNodes(facts.nodes)) return []
    return discs(facts).flatMap(({ item, held }) => {
      const drives = held.filter((disk) => isLocal(facts.storages, item.guest, disk.storage))
      if (drives.length === 0) return []
      const keys = drives.map((disk) => disk.key)
      return [
        foundIn(item, keys, {
          params: { drives: listed(keys) },
          evidence: drives.map((disk) => seen(facts.storages, `${disk.storage} shared`, false)),
        }),
      ]
    })
  },
})
