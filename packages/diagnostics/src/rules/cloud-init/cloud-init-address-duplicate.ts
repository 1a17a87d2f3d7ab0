import { editOptions, giveOwnAddress } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { staticAddressesOf, type StaticAddress } from '../../helpers/static-addresses.ts'

/** A clone inherits the static address of its source. */
export const cloudInitAddressDuplicate = defineRule({
  id: 'cloud-init-address-duplicate',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs'],
  fix: 'mend-cloud-init-network',
  repairs: [giveOwnAddress, editOptions],
  alsoRepairedBy: ['guest-cloudinit-settings'],
  check: (facts) => {
    const first = new Map<string, StaticAddress>()
    const reported = new Set<string>()
    return staticAddressesOf(facts).flatMap((own) => {
      const { guest } = own.item
      const place = `${own.plain} ${own.place}`
      const other = first.get(place)
      if (!other) first.set(place, own)
      if (!other || other.item.guest.id === guest.id || reported.has(guest.id)) return []
      reported.add(guest.id)
      return [
        guestMatch(own.item, [own.key], {
          params: { other: other.item.guest.id, address: own.address },
          severity: isRunning(own.item) && isRunning(other.item) ? 'warning' : 'notice',
          evidence: [evidenceFrom(other.item.part, `${other.item.guest.id} ${other.key}`, other.address)],
        }),
      ]
    })
  },
})
