import type { FirewallStatus, TranslatableMessage } from '@steward/contracts'
import {
  addressesOf,
  entriesOf,
  findGuest,
  isSwitchOn,
  optionsOf,
  parseScope,
  policyOf,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import type { PveReader } from '../pve-reader.ts'
import { say, type RunMessageKey } from '../say.ts'
import { datacenterTarget, findFirewallTarget, readFirewallConfig } from '../shared/firewall/read-config.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { readScopes } from '../shared/firewall/read-model.ts'
import { clientEndpoints } from '../shared/firewall/required-connections.ts'
import { defaultOptionsOf } from './options.ts'

function describeBuiltIn(
  isGuest: boolean,
  options: FirewallEntry,
  config: FirewallConfig,
  datacenter: FirewallConfig | null,
): TranslatableMessage[] {
  const isOn = (key: string) => options[key] === '1'
  const logs = [
    options['log_level_in'],
    options['log_level_out'],
    ...entriesOf(config, 'rules').map(({ log }) => log),
  ].some((level) => level && level !== 'nolog')
  const keys: (RunMessageKey | false)[] = [
    !isGuest && (isOn('nftables') ? 'firewall.built-in-nftables' : 'firewall.built-in-node'),
    isOn('macfilter') && 'firewall.built-in-mac',
    isGuest &&
      (isOn('ipfilter') || entriesOf(config, 'ipset').some(({ name }) => name?.startsWith('ipfilter-net'))) &&
      'firewall.built-in-ip',
    isOn('dhcp') && 'firewall.built-in-dhcp',
    options['ndp'] === '0' && 'firewall.built-in-no-ndp',
    !isOn('nftables') && entriesOf(datacenter, 'ipset/blacklist').length > 0 && 'firewall.built-in-blacklist',
    'log_level_in' in options && !logs && 'firewall.built-in-no-log',
  ]
  return keys.flatMap((key) => (key ? say(key) : []))
}

/** null if the node or guest does not exist. */
export async function readFirewallStatus(pve: PveReader, scope: string): Promise<FirewallStatus | null> {
  const hosts = await pve.firewall.hosts()
  const target = findFirewallTarget(scope, hosts)
  if (!target) return null
  const { level } = parseScope(scope)
  const config = await readFirewallConfig(pve, target)
  const datacenter =
    level === 'datacenter'
      ? config
      : await readFirewallConfig(pve, datacenterTarget, ['options', 'ipset']).catch(nullIfUnreadable)
  const [model] = await Promise.all([
    readScopes(pve, { ...hosts, configs: { datacenter, [scope]: config } }, [scope]),
    pve.firewall.track(scope),
  ])
  const options = { ...defaultOptionsOf(scope), ...optionsOf(config) }
  const policies = level === 'guest' ? config : datacenter
  const { browser, steward } = clientEndpoints(hosts, await pve.firewall.access(), pve.self)
  const cards = level === 'guest' ? (findGuest(model, scope)?.cards ?? [{ key: 'net0', isOn: null }]) : []
  return {
    switches: [
      { level: 'datacenter', id: 'datacenter', isOn: datacenter && isSwitchOn('datacenter', datacenter) },
      ...(level === 'node' || level === 'guest' ? [{ level, id: scope, isOn: isSwitchOn(scope, config) }] : []),
      ...cards.map(({ key, isOn }) => ({ level: 'card' as const, id: key, isOn })),
    ],
    options,
    policies: policies && {
      in: policyOf(policies, 'in'),
      out: policyOf(policies, 'out'),
      forward: policyOf(policies, 'forward'),
    },
    builtIn: describeBuiltIn(level === 'guest', options, config, datacenter),
    hosts: [
      ...Object.entries({ browser, steward }).map(([id, { address }]) => ({
        id,
        name: id,
        addresses: address === null ? [] : [address],
      })),
      ...hosts.nodes.map(({ name }) => ({
        id: `node/${name}`,
        name,
        addresses: [...addressesOf(hosts, `node/${name}`)],
      })),
      ...hosts.guests.map(({ vmid, name, addresses }) => ({ id: `guest/${vmid}`, name, addresses: [...addresses] })),
    ],
  }
}
