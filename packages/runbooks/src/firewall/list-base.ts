import type { ResourceRow } from '@steward/contracts'
import { parseScope, type EntryFault, type FirewallConfig, type Namespaces } from '@steward/verdicts/firewall'
import { firewallCalls } from '../effects/calls/firewall-calls.ts'
import type { PveReader } from '../pve-reader.ts'
import type { PveWrite } from '../pve-write.ts'
import type { ListContext } from '../resource/define-resource.ts'
import { say } from '../say.ts'
import { datacenterTarget, findFirewallTarget, readFirewallConfig } from '../shared/firewall/read-config.ts'

/** What the firewall's lists have in common. Their runbooks are built with `defineFirewallChange`. */
export const firewallList = (module: string, calls: RegExp) => ({
  source: `pve-firewall: src/PVE/API2/Firewall/${module}.pm`,
  calls: Object.keys(firewallCalls).filter((call): call is PveWrite => calls.test(call)),
  privilege: { privilege: 'Sys.Modify', or: 'VM.Config.Network' },
  versionedAs: 'firewall',
})

export const firewallPage = { page: 'cluster/firewall', audit: { path: '/', privilege: 'Sys.Audit' } } as const

/** Some sections of a scope; none if its node or guest does not exist, or has no such sections. */
export async function readListed(
  pve: Pick<PveReader, 'get'> & Partial<ListContext>,
  scope = 'datacenter',
  sections: readonly string[] = [],
): Promise<FirewallConfig> {
  const target = findFirewallTarget(scope, { nodes: pve.nodes ?? [], guests: pve.guests ?? [] })
  const isNode = parseScope(scope).level === 'node'
  return target
    ? readFirewallConfig(
        pve,
        target,
        sections.filter((section) => !isNode || section === 'rules'),
      )
    : {}
}

/** A user who only has a guest may not read the datacenter's names. */
export const readNamespaces = async (context: ListContext): Promise<Namespaces> => ({
  datacenter: await readFirewallConfig(context, datacenterTarget, ['aliases', 'ipset', 'groups']).catch(() => null),
  guest: context.scope?.startsWith('guest/') ? await readListed(context, context.scope, ['aliases', 'ipset']) : null,
})

export const faultState = (fault: EntryFault): ResourceRow['state'] => ({
  mark: 'warn',
  says: 'missing' in fault ? say('firewall.skipped-missing', { name: fault.missing }) : say('firewall.skipped'),
  error: 'error' in fault ? fault.error : null,
  succeededAt: null,
})
