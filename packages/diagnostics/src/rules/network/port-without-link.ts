import { page } from '@steward/causes/repairs'
import { addressedCardsOf, isPortMissing, physicalCardsOf } from '@steward/verdicts/dependencies'
import { defineRule, type RuleMatch } from '../../engine/define-rule.ts'
import { guestsWithConfig, isRunning } from '../../helpers/inspected-guests.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { portLinksOf } from '../../helpers/port-links.ts'

/**
 * A port is in use if an address of the node or a running guest depends on it. A bridge with several ports serves as a
 * switch, whose devices may be off, so it only counts once none has a link. A bond needs all of its ports.
 */
export const portWithoutLink = defineRule({
  id: 'port-without-link',
  area: 'network',
  severity: 'warning',
  traits: { logUnit: 'kernel' },
  causedBy: ['network'],
  needs: ['nodes', 'nodeNetwork', 'nodeLinks', 'guests', 'guestConfigs'],
  wants: ['nodeJournals'],
  fix: 'check-cable',
  repairs: [page('show-ports', 'nodes/{{node}}/network')],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  whenAbsent({ subject, inputs }) {
    const [node = '', port] = subject.id.split('/')
    const links = portLinksOf(node, inputs)
    if (links.length === 0) return 'unchecked'
    return links.some(({ name, hasCarrier }) => name === port && hasCarrier) ? 'gone' : 'obsolete'
  },
  check: (inputs) =>
    readingsOfOnlineNodes(inputs.nodeNetwork, inputs.nodes).flatMap(({ node: { name: node }, part }) => {
      const { interfaces } = part.value
      const down = portLinksOf(node, inputs).filter((link) => !link.hasCarrier && !isPortMissing(link.name, interfaces))
      const isCutOff = (iface: string) =>
        physicalCardsOf(iface, interfaces).every((port) => down.some(({ name }) => name === port))
      const guestsOn = (iface: string) =>
        guestsWithConfig(inputs).filter(
          (item) =>
            item.guest.node === node &&
            isRunning(item) &&
            addressedCardsOf(item.config.values).some((card) => card.bridge === iface && !card.isDisconnected),
        )
      return down.flatMap(({ name: port, at }): RuleMatch[] => {
        const above = interfaces.filter(
          ({ iface, active }) => active && physicalCardsOf(iface, interfaces).includes(port),
        )
        const isBonded = above.some(({ type }) => type === 'bond')
        const users = above
          .filter(
            ({ iface, address, cidr, cidr6 }) => (address ?? cidr ?? cidr6) !== undefined || guestsOn(iface).length > 0,
          )
          .flatMap(({ iface }) => (isBonded || isCutOff(iface) ? iface : []))
        if (users.length === 0) return []
        return [
          {
            subject: nodeSubject(node, port),
            params: { node, port, ifaces: joinSorted(users) },
            evidence: [
              { what: `${port} carrier`, value: '0', call: `GET /nodes/${node}/report, /journal`, readAt: at },
            ],
            includes: users
              .filter(isCutOff)
              .flatMap(guestsOn)
              .filter(({ config }) => addressedCardsOf(config.values).length === 1)
              .map(({ guest }) => `guest-page-down:guest/${guest.id}`),
          },
        ]
      })
    }),
})
