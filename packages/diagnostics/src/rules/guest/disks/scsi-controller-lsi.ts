import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch, isLinux, isWindows } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const onLsi = scanVms((config) => {
  if (!isLinux({ config }) && !isWindows({ config })) return null
  if (!/^lsi(53c810)?$/.test(config.values['scsihw'] ?? 'lsi')) return null
  return nullIfEmpty(dataDisksOf(config).flatMap((disk) => (disk.bus === 'scsi' && disk.storage ? [disk.key] : [])))
})

/** PVE's default SCSI controller emulates an LSI model from the nineties. Unknown operating systems may need it. */
export const scsiControllerLsi = defineRule({
  id: 'scsi-controller-lsi',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'adjust-disk-options',
  repairs: [fixSettings],
  check: (facts) =>
    onLsi(facts).map(({ item, held: keys }) =>
      guestMatch(item, ['scsihw', ...keys], { params: { disks: joinSorted(keys) } }),
    ),
})
