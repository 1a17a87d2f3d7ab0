import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { type Network } from '@steward/pve-format'
import { remember } from '../../engine/memoize.ts'
import { netsOf } from '../../helpers/guest-config.ts'
import { foundIn, isRunning, type Inspected } from '../../helpers/inspected-guests.ts'
import { scanConfigs, some, type Scanned } from '../../helpers/scan-configs.ts'

const isMac = (text: string | null): text is string => text !== null && /^([0-9A-F]{2}:){5}[0-9A-F]{2}$/.test(text)
/** The same MAC address in two separate networks does no harm. */
const placeOf = (net: Network) => `${net.mac} ${net.bridge ?? ''} ${net.options['tag'] ?? ''}`
type Port = { net: Network; mac: string; place: string }
const ports = scanConfigs((config) =>
  some(netsOf(config).flatMap((net): Port[] => (isMac(net.mac) ? [{ net, mac: net.mac, place: placeOf(net) }] : []))),
)

/** Pairs each guest with the first other guest that shares one of its MAC addresses. */
const twins = remember((all: readonly Scanned<readonly Port[]>[]) => {
  const first = new Map<string, { item: Inspected; net: Network }>()
  return all.flatMap(({ item, held }) => {
    for (const { net, mac, place } of held) {
      const other = first.get(place)
      if (!other) first.set(place, { item, net })
      else if (other.item !== item) return [{ item, net, mac, other }]
    }
    return []
  })
})

/** PVE gives clones new MAC addresses, but a restored copy keeps them unless "unique" was chosen. */
export const macDuplicate = defineRule({
  id: 'mac-duplicate',
  area: 'guest',
  severity: 'warning',
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs'],
  fix: 'give-own-mac',
  check: (facts) =>
    twins(ports(facts)).map(({ item, net, mac, other }) =>
      foundIn(item, [net.key], {
        params: { other: other.item.guest.id, mac },
        severity: isRunning(item) && isRunning(other.item) ? 'warning' : 'notice',
        evidence: [seen(other.item.part, `${other.item.guest.id} ${other.net.key}`, mac)],
      }),
    ),
})
