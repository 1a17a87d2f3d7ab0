import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch, storageOnGuestNode } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const keeping = scanVms((config) =>
  nullIfEmpty(dataDisksOf(config).filter((disk) => disk.storage !== null && disk.options['discard'] !== 'on')),
)
const thin = new Set(['lvmthin', 'zfspool', 'rbd'])

/** A thin disk allocates space at the first write, and only frees it if the guest can report deleted blocks. */
export const diskDiscardMissing = defineRule({
  id: 'disk-discard-missing',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs', 'storages'],
  templates: 'too',
  fix: 'adjust-disk-options',
  repairs: [fixSettings],
  check: (facts) =>
    keeping(facts).flatMap(({ item, held }) => {
      const disks = held.flatMap((disk) => {
        const kind = storageOnGuestNode(facts.storages, item.guest, disk.storage)?.kind ?? ''
        return thin.has(kind) ? [{ ...disk, kind }] : []
      })
      if (disks.length === 0) return []
      const keys = disks.map((disk) => disk.key)
      return [
        guestMatch(item, keys, {
          params: { disks: joinSorted(keys) },
          evidence: disks.map((disk) => evidenceFrom(facts.storages, `${disk.storage} type`, disk.kind)),
        }),
      ]
    }),
})
