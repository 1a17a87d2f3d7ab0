import { moveDisk } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch, hasSeveralNodes, isLocalStorage } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanConfigs, nullIfEmpty } from '../../../helpers/scan-configs.ts'

/**
 * Matches a linked clone's volume, such as "base-900-disk-0/vm-101-disk-0". File-based storages add directories in
 * between.
 */
const linked = /(?:base|basevol)-\d+-[^/]+\/(?:\d+\/)?(?:vm|subvol)-\d+-/
const clones = scanConfigs((config) => nullIfEmpty(dataDisksOf(config).filter((disk) => linked.test(disk.volume))))

/** PVE refuses to migrate a linked clone on local storage: "can't migrate '<volume>' as it's a clone of '<base>'". */
export const linkedClonePinned = defineRule({
  id: 'linked-clone-pinned',
  area: 'guest',
  severity: 'notice',
  causedBy: [],
  needs: ['guests', 'guestConfigs', 'nodes', 'storages'],
  fix: 'detach-linked-clone',
  repairs: [moveDisk],
  check: (facts) => {
    if (!hasSeveralNodes(facts.nodes)) return []
    return clones(facts).flatMap(({ item, held }) => {
      const disks = held.filter((disk) => isLocalStorage(facts.storages, item.guest, disk.storage))
      if (disks.length === 0) return []
      const keys = disks.map((disk) => disk.key)
      return [
        guestMatch(item, keys, {
          params: { disks: joinSorted(keys), node: item.guest.node },
          evidence: disks.map((disk) => evidenceFrom(facts.storages, `${disk.storage} shared`, false)),
        }),
      ]
    })
  },
})
