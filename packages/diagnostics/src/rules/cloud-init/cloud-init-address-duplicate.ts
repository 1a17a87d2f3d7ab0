import { editCloudInit, editHardware, giveOwnAddress, when } from '@steward/causes/repairs'
import { addressedCardsOf, hasLeases } from '@steward/verdicts/dependencies'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { staticAddressesOf, type StaticAddress } from '../../helpers/static-addresses.ts'
import { topologyGuestsOf } from '../../helpers/topology.ts'

/** A clone inherits the static address of its source. */
export const cloudInitAddressDuplicate = defineRule({
  id: 'cloud-init-address-duplicate',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs'],
  fix: 'fix-cloud-init-network',
  repairs: [
    // It changes to DHCP, which cuts the guest off where there is no server.
    when(({ values }) => values['dhcp'] !== 'unknown', giveOwnAddress),
    when(({ values }) => values['kind'] === 'qemu', editCloudInit),
    when(({ values }) => values['kind'] !== 'qemu', editHardware),
  ],
  alsoRepairedBy: ['guest-cloudinit-settings', 'guest-network', 'guest-own-address'],
  check: (facts) => {
    const first = new Map<string, StaticAddress>()
    const reported = new Set<string>()
    let guests: ReturnType<typeof topologyGuestsOf> | undefined
    return staticAddressesOf(facts).flatMap((own) => {
      const { guest } = own.item
      const place = `${own.plain} ${own.place}`
      const other = first.get(place)
      if (!other) first.set(place, own)
      if (!other || other.item.guest.id === guest.id || reported.has(guest.id)) return []
      reported.add(guest.id)
      guests ??= topologyGuestsOf(facts)
      const card = addressedCardsOf(own.item.config.values).find(({ addressKey }) => addressKey === own.key)
      const dhcp = card && hasLeases(card, { guests }) ? 'seen' : 'unknown'
      return [
        guestMatch(own.item, [own.key], {
          params: { other: other.item.guest.id, address: own.address, kind: guest.kind, dhcp },
          severity: isRunning(own.item) && isRunning(other.item) ? 'warning' : 'notice',
          evidence: [evidenceFrom(other.item.part, `${other.item.guest.id} ${other.key}`, other.address)],
        }),
      ]
    })
  },
})
