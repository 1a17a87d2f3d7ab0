import { editOptions, giveOwnAddress } from '@steward/causes/repairs'
import { normalizeAddress } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { networkCardsOf } from '../../helpers/guest-config.ts'
import { guestMatch, guestsWithConfig, isRunning, type GuestWithConfig } from '../../helpers/inspected-guests.ts'
import { staticAddressesOf } from '../../helpers/static-addresses.ts'

/**
 * Clones with the same machine ID get the same DHCP lease. Only a guest's first address counts, because further ones
 * are often shared on purpose, and only with one card, because an agent's address does not name its bridge.
 */
export const guestAddressShared = defineRule({
  id: 'guest-address-shared',
  area: 'network',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  // A lease may have moved between the readings of two guests.
  confirmSec: 300,
  onlyInTests: 'simulated clones get their own addresses',
  fix: 'renew-machine-id',
  repairs: [giveOwnAddress, editOptions],
  check: (facts) => {
    const byAddress = Map.groupBy(guestsWithConfig(facts).filter(hasCurrentAddress), ({ guest }) => guest.address?.text)
    const groups = [...byAddress.values()].flatMap((all) =>
      all.length > 1 ? [...Map.groupBy(all, networkOf).values()] : [],
    )
    if (groups.length === 0) return []
    const configured = new Set(staticAddressesOf(facts).map(({ item, plain }) => `${item.guest.id} ${plain}`))
    const isStatic = ({ guest }: GuestWithConfig) =>
      configured.has(`${guest.id} ${normalizeAddress(guest.address?.text)}`)
    return groups.flatMap((group) => {
      // Two static addresses are reported by `cloud-init-address-duplicate`.
      const owner = group.find(isStatic) ?? group[0]
      if (!owner) return []
      const address = owner.guest.address?.text ?? ''
      return group
        .filter((item) => item !== owner && !isStatic(item))
        .map((item) =>
          guestMatch(item, [], {
            params: { other: owner.guest.id, address },
            evidence: [item, owner].map(({ guest }) => evidenceFrom(facts.guests, `${guest.id} address`, address)),
          }),
        )
    })
  },
})

function hasCurrentAddress(item: GuestWithConfig): boolean {
  const { address, startedAt } = item.guest
  return isRunning(item) && address !== null && (address.toldAt === null || address.toldAt >= (startedAt ?? 0))
}

function networkOf({ guest, config }: GuestWithConfig): string {
  const [card, second] = networkCardsOf(config)
  return card && !second && card.options['link_down'] !== '1' ? `${card.bridge} ${card.options['tag'] ?? ''}` : guest.id
}
