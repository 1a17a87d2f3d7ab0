import { fromVersionSettings, parseRule, ruleId, type FirewallConfig } from '@steward/verdicts/firewall'
import type { ClientAccess } from '../../pve-reader.ts'
import { nodeNames } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'

const paths = {
  datacenter: '/cluster/firewall',
  nodes: '/nodes/{node}/firewall',
  guest: '/nodes/{node}/qemu/{vmid}/firewall',
}

/** An enabled firewall with these settings, in the format of its versions. */
export function firewallOf(level: keyof typeof paths, settings: Record<string, string> = {}): Situation {
  const config: FirewallConfig = fromVersionSettings({ enable: '1', ...settings }) ?? {}
  const [options] = config['options'] ?? []
  const replies = {
    ...config,
    options: { ...options, enable: Number(options?.enable) },
    'ipset/{name}': ({ name }: { name: string }) => config[`ipset/${name}`],
    'groups/{group}': ({ group }: { group: string }) => config[`groups/${group}`],
  }
  return Object.fromEntries(
    Object.entries(replies).map(([section, reply]) => [`GET ${paths[level]}/${section}`, reply]),
  )
}

export const idOf = (line: string, position = 0): string => ruleId(parseRule(line) ?? {}, position)

export const accessFrom = (
  source: string | null,
  browser: string,
  proxies: ClientAccess['proxies'] = [],
): Situation => ({
  'firewall.access': { routes: [{ node: 'alder', source, target: '192.0.2.1' }], browser, port: 8088, proxies },
})

/** Steward is at 192.0.2.20, the user at .30, the NAS at .40, and VM 101 at .101. All firewalls are on, without rules. */
export const protectedCluster: Situation = {
  ...firewallOf('datacenter'),
  ...firewallOf('nodes'),
  ...firewallOf('guest'),
  ...accessFrom('192.0.2.20', '192.0.2.30'),
  config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1' },
  'GET /storage': [{ storage: 'nas', type: 'nfs', server: '192.0.2.40' }],
  'firewall.hosts': {
    nodes: nodeNames.map((name, at) => {
      const address = `192.0.2.${at + 1}`
      return {
        name,
        address,
        isOnline: true,
        interfaces: [{ names: ['vmbr0'], cidr: `${address}/24`, hasGateway: true }],
        links: { 0: address },
      }
    }),
    guests: [
      {
        vmid: 101,
        name: 'web',
        kind: 'qemu',
        node: 'alder',
        addresses: ['192.0.2.101'],
        cards: null,
        webPage: 'http://192.0.2.101/',
      },
    ],
  },
  'firewall.resolve': (host) => host,
  'firewall.nodesUsing': [],
  'GET /nodes/{node}/apt/versions': [{ Package: 'proxmox-firewall', OldVersion: '1.2.0' }],
  'firewall.polled': null,
  'firewall.track': () => {},
  'firewall.connectableNodes': ['alder'],
}
