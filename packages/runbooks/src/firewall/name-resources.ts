import type { ResourceAction } from '@steward/contracts'
import { checksumOf, entriesOf, faultOf, formatAddress } from '@steward/verdicts/firewall'
import { defineResource, editAction, rowAction, say } from '../resource/index.ts'
import { faultState, firewallList, firewallPage, readListed, readNamespaces } from './list-base.ts'
import { describeAddress } from './rule-resource.ts'

const actionsOf = (kind: string, name: string, scope = 'datacenter'): ResourceAction[] => [
  editAction(`firewall-${kind}-edit`, { scope, name }),
  rowAction('resource.verb-remove', `firewall-${kind}-remove`, { scope, name }),
]

/** These names take effect without any rule. */
export function describeSpecialName(section: string, name: string, scope = 'datacenter'): ResourceAction['title'][] {
  if (scope !== 'datacenter')
    return section === 'ipset' && /^ipfilter-net\d+$/.test(name) ? [say('firewall.special-ipfilter')] : []
  if (section === 'aliases')
    return name.toLowerCase() === 'local_network' ? [say('firewall.special-local-network')] : []
  return section === 'ipset' && (name === 'management' || name === 'blacklist') ? [say(`firewall.special-${name}`)] : []
}

export const firewallAliasResource = defineResource({
  ...firewallList('Aliases', /aliases/),
  kind: 'firewall-alias',
  noun: 'alias',
  path: '/cluster/firewall/aliases',
  entryPath: '/cluster/firewall/aliases/{name}',
  idKey: 'name',
  readRows: async (pve, { scope }) => entriesOf(await readListed(pve, scope, ['aliases']), 'aliases'),
  list: {
    ...firewallPage,
    purpose: 'firewall.aliases-purpose',
    describe: ({ id, settings }, context) => ({
      meaning: [
        say('firewall.value', { value: describeAddress(settings['cidr'] ?? '', { datacenter: null }, context) }),
        ...describeSpecialName('aliases', id, context.scope),
      ],
      actions: actionsOf('alias', id, context.scope),
    }),
  },
})

export const firewallIpSetResource = defineResource({
  ...firewallList('IPSet', /ipset/),
  kind: 'firewall-ipset',
  noun: 'ip-set',
  path: '/cluster/firewall/ipset',
  entryPath: '/cluster/firewall/ipset/{name}',
  idKey: 'name',
  async readRows(pve, { scope }) {
    const config = await readListed(pve, scope, ['ipset'])
    return entriesOf(config, 'ipset').map((set) => ({
      ...set,
      addresses: entriesOf(config, `ipset/${set.name}`).map(formatAddress).join('\n'),
    }))
  },
  list: {
    ...firewallPage,
    purpose: 'firewall.ipsets-purpose',
    async describe({ id, settings }, context) {
      const { scope = 'datacenter' } = context
      const names = await readNamespaces(context)
      const entries = entriesOf(await readListed(context, scope, ['ipset']), `ipset/${id}`)
      const [fault] = entries.flatMap((entry) => faultOf(entry, names) ?? [])
      const value = describeAddress(`+${id}`, names, context).split(' · ')[1]
      return {
        meaning: [
          value ? say('firewall.addresses', { count: entries.length, value }) : say('firewall.empty'),
          ...describeSpecialName('ipset', id, scope),
        ],
        state: fault ? faultState(fault) : null,
        actions: actionsOf('ipset', id, scope).with(
          0,
          editAction('firewall-ipset-edit', { scope, name: id, digest: checksumOf(settings['addresses'] ?? '') }),
        ),
      }
    },
  },
})

export const firewallGroupResource = defineResource({
  ...firewallList('Groups', /groups$|^DELETE .*\{group\}$/),
  kind: 'firewall-group',
  noun: 'security-group',
  path: '/cluster/firewall/groups',
  entryPath: '/cluster/firewall/groups/{group}',
  idKey: 'group',
  list: {
    ...firewallPage,
    purpose: 'firewall.groups-purpose',
    async describe({ id: group }, { get }) {
      const { length: count } = await get('/cluster/firewall/groups/{group}', { group })
      return { meaning: [say('firewall.rules', { count })], actions: actionsOf('group', group) }
    },
  },
})
