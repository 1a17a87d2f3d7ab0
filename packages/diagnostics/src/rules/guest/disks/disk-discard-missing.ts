import { defineRule } from '../../../engine/define-rule.ts'
import { seen } from '../../../engine/evidence.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { foundIn, storageAt } from '../../../helpers/inspected-guests.ts'
import { listed } from '../../../helpers/numbers.ts'
import { scanVms, some } from '../../../helpers/scan-configs.ts'

const keeping = scanVms((config) =>
  some(dataDisksOf(config).filter((disk) => disk.storage !== null && disk.options['discard'] !== 'on')),
)
const thin = new Set(['lvmthin', 'zfspool', 'rbd'])

/** A thin disk allocates space at the first write, and only frees it if the guest can report deleted blocks. */
export const diskDiscardMissing = defineRule({
  id: 'disk-discard-missing',
  area: 'guest',
  severity: 'notice',
  needs: ['guests', 'guestConfigs', 'storages'],
  fix: 'adjust-disk-options',
  check: (facts) =>
    keeping(facts).flatMap(({ item, held }) => {
      const disks = held.flatMap((disk) => {
        const kind = storageAt(facts.storages, item.guest, disk.storage)?.kind ?? ''
        return thin.has(kind) ? [{ ...disk, kind }] : []
      })
      if (disks.length === 0) return []
      const keys = disks.map((disk) => disk.key)
      return [
        foundIn(item, keys, {
          params: { disks: listed(keys) },
          evidence: disks.map((disk) => seen(facts.storages, `${disk.storage} type`, disk.kind)),
        }),
      ]
    }),
})
