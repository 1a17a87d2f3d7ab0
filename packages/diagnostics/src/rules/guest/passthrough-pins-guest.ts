import { editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { unmappedDevicesOf } from '../../helpers/guest-config.ts'
import { guestMatch, hasSeveralNodes } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../helpers/scan-configs.ts'

const withDevices = scanVms((config) => nullIfEmpty(unmappedDevicesOf(config)))

/**
 * PVE refuses to migrate a guest with a passed-through device: "can't migrate VM which uses local devices". A resource
 * mapping names a device on each node, so it does not prevent migration.
 */
export const passthroughPinsGuest = defineRule({
  id: 'passthrough-pins-guest',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-devices'],
  needs: ['guests', 'guestConfigs', 'nodes'],
  fix: 'map-devices',
  repairs: [editHardware],
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#resource_mapping',
  check: (facts) =>
    hasSeveralNodes(facts.nodes)
      ? withDevices(facts).map(({ item, held: devices }) =>
          guestMatch(item, devices, { params: { node: item.guest.node, devices: joinSorted(devices) } }),
        )
      : [],
})
