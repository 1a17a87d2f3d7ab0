import { isDeepStrictEqual } from 'node:util'
import { findFirewallTarget, readFirewallConfig } from '@steward/runbooks'
import { ruleId } from '@steward/verdicts/firewall'
import type { Area, AreaContext } from './area.ts'

type Entry = Partial<Record<'type' | 'action' | 'source' | 'dport' | 'name' | 'cidr' | 'enable', string | number>>
type Lists = Record<string, { entries: Entry[] }>
type File = { options: Entry; rules: Entry[]; aliases: Entry[]; ipset: Lists; groups: Lists }
type Files = ReadonlyMap<string, File>

/** The network of the nodes, and another one. */
const networks = ['192.168.1.0/24', '10.9.0.0/24']
const names = ['used', 'spare']

const anyScope = ({ draw, world }: AreaContext): string =>
  draw.one(['datacenter', 'datacenter', `node/${draw.one(world.nodes).name}`, 'guest/101'])
const anyName = ({ draw }: AreaContext) => ({ name: draw.one(names) })
const ruleFields = ({ draw }: AreaContext) => ({
  action: draw.one(['ACCEPT', 'DROP', 'REJECT']),
  source: draw.one([...networks, 'dc/used', '+dc/used']),
  proto: 'tcp',
  dport: draw.one(['8006', '8006', '80']),
})

async function anyRule(context: AreaContext) {
  const { pve, draw } = context
  const scope = anyScope(context)
  const target = findFirewallTarget(scope, await pve.firewall.hosts())
  const config = target && (await readFirewallConfig(pve, target, ['rules']))
  return { scope, id: draw.one((config?.['rules'] ?? []).map(ruleId)) }
}

const readFiles = async ({ simulator }: AreaContext): Promise<Files> =>
  new Map((await simulator.ask<{ firewalls: [string, File][] }>('/world')).firewalls)

/** The networks of a rule's source; undefined if it names something that does not exist. */
function resolve({ source = '' }: Entry, { aliases, ipset }: File): Entry[] | undefined {
  const [, plus, name] = /^(\+?)dc\/(.*)/.exec(String(source)) ?? []
  if (name === undefined) return [{ cidr: source }]
  const alias = aliases.find((entry) => entry.name === name)
  return plus ? ipset[name]?.entries : alias && [alias]
}

/** The simulator filters no packets. This follows the few kinds of rules drawn here, without Steward's evaluator. */
function findFaults(files: Files, nodes: readonly { name: string }[]): string[] {
  const datacenter = files.get('datacenter')
  if (!datacenter) return ['the datacenter’s firewall is gone']
  const dangling = [...files.values()]
    .flatMap(({ rules }) => rules)
    .filter((rule) => !(rule.type === 'group' ? datacenter.groups[String(rule.action)] : resolve(rule, datacenter)))
  const cut = nodes.filter(({ name }) => {
    const own = files.get(`node/${name}`)
    const first = [...(own?.rules ?? []), ...datacenter.rules]
      .flatMap((rule) =>
        rule.type === 'group' && Number(rule.enable) ? (datacenter.groups[String(rule.action)]?.entries ?? []) : rule,
      )
      .find(
        (rule) =>
          Number(rule.enable) &&
          rule.dport === '8006' &&
          resolve(rule, datacenter)?.some(({ cidr }) => cidr === networks[0]),
      )
    return Number(datacenter.options.enable) && Number(own?.options.enable ?? 1) && first && first.action !== 'ACCEPT'
  })
  return [
    ...dangling.map((rule) => `${JSON.stringify(rule)} names something missing`),
    ...cut.map(({ name }) => `the other nodes cannot reach ${name}`),
  ]
}

export const firewall: Area = {
  extend(random, draw) {
    const drop = (source: string) => ({ type: 'in', action: 'DROP', proto: 'tcp', dport: '8006', source, enable: 1 })
    const datacenter = {
      options: { enable: Number(draw.chance(0.7)) },
      rules: [drop('dc/used'), { type: 'group', action: 'used', enable: 1 }],
      aliases: [{ name: 'used', cidr: networks[1] }],
      ipset: { used: { entries: [{ cidr: networks[1] }] } },
      groups: { used: { entries: [drop('+dc/used')] } },
    }
    return random.world.nodes.length > 1 ? { ...random, world: { ...random.world, firewalls: { datacenter } } } : null
  },
  inputs: {
    'firewall-alias-create': (context) => ({ ...anyName(context), cidr: context.draw.one(networks) }),
    'firewall-ipset-create': (context) => ({ ...anyName(context), addresses: context.draw.one(networks) }),
    'firewall-group-create': anyName,
    'firewall-rule-create': (context) => ({
      scope: context.draw.one([anyScope(context), 'group/used']),
      ...ruleFields(context),
    }),
    'firewall-alias-edit': (context) => ({ ...anyName(context), cidr: context.draw.one(networks) }),
    'firewall-ipset-edit': (context) => ({ ...anyName(context), addresses: context.draw.one([...networks, null]) }),
    'firewall-group-edit': (context) => ({ ...anyName(context), comment: '100 % # of them' }),
    'firewall-rule-edit': async (context) => ({
      ...(await anyRule(context)),
      ...ruleFields(context),
      type: 'in',
      enable: context.draw.chance(0.8),
    }),
    'firewall-rule-move': anyRule,
    'firewall-options': (context) => ({
      scope: anyScope(context),
      policy_in: context.draw.one(['ACCEPT', 'DROP', 'REJECT']),
    }),
    'firewall-switch': (context) => ({ scope: anyScope(context), enable: context.draw.chance(0.7) }),
    'firewall-rule-remove': anyRule,
    'firewall-alias-remove': anyName,
    'firewall-ipset-remove': anyName,
    'firewall-group-remove': anyName,
    'firewall-put-back'(context) {
      const rules = [ruleFields(context), ruleFields(context)].map(
        ({ action, source, dport }) => `IN ${action} -source ${source} -proto tcp -dport ${dport}`,
      )
      return { scope: anyScope(context), lines: { rules: rules.join('\n') } }
    },
  },
  async watch(context, { subject: { kind, id } }) {
    const before = await readFiles(context)
    const own = kind === 'cluster' ? 'datacenter' : `${kind}/${id}`
    return async () => {
      const after = await readFiles(context)
      const others = [...before.keys(), ...after.keys()].filter(
        (scope) => scope !== own && !isDeepStrictEqual(before.get(scope), after.get(scope)),
      )
      return [...others.map((scope) => `${scope} has changed too`), ...findFaults(after, context.world.nodes)]
    }
  },
}
