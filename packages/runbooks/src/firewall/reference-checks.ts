import type { RunCheck } from '@steward/contracts'
import {
  entriesOf,
  familyOf,
  faultOf,
  findGuest,
  formatAddress,
  formatRule,
  parseReference,
  parseScope,
  resolveReference,
  withConfig,
  type FirewallConfig,
  type FirewallEntry,
  type FirewallModel,
  type Namespaces,
} from '@steward/verdicts/firewall'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { findFirewallTarget, readFirewallConfig } from '../shared/firewall/read-config.ts'
import { readScopes, type ClusterFirewall } from '../shared/firewall/read-model.ts'
import { describeScopeIn, sayWith } from '../shared/firewall/wording.ts'
import { listNames } from '../shared/list-names.ts'

/** In a larger cluster, the firewalls of guests come from the last poll. */
const maxFreshGuests = 100

/** Adds the firewalls of all nodes and guests. */
export async function readAllScopes(pve: PveReader, known: ClusterFirewall): Promise<ClusterFirewall> {
  const model = await readScopes(
    pve,
    known,
    known.nodes.map(({ name }) => `node/${name}`),
  )
  const configs = { ...model.configs }
  for (const { vmid, node } of known.guests) {
    const scope = `guest/${vmid}`
    const isFresh =
      known.guests.length <= maxFreshGuests && known.nodes.some(({ name, isOnline }) => name === node && isOnline)
    const target = isFresh && findFirewallTarget(scope, known)
    configs[scope] ??= await (target
      ? readFirewallConfig(pve, target).catch(nullIfUnreadable)
      : pve.firewall.polled(scope))
  }
  return { ...model, configs }
}

/** PVE cannot parse such a rule, and drops it from the file with the next write. */
function mixesFamilies({ source, dest, proto = '' }: FirewallEntry, names: Namespaces): boolean {
  const families = [source, dest].map((text = '') => {
    const reference = parseReference(text)
    const resolved = reference && resolveReference(reference, names)
    return familyOf((resolved ? typeof resolved === 'object' && resolved.entry.cidr : text) || null)
  })
  return (families.includes(4) || proto === 'icmp') && (families.includes(6) || proto.includes('v6'))
}

function findFaults({ configs }: FirewallModel): { key: string; scope: string; missing: string | null }[] {
  return Object.entries(configs).flatMap(([scope, config]) => {
    const names = {
      datacenter: configs['datacenter'] ?? null,
      guest: parseScope(scope).level === 'guest' ? config : null,
    }
    return Object.entries(config ?? {}).flatMap(([section, entries]) =>
      entries.flatMap((entry) => {
        const fault = faultOf(entry, names)
        const missing = fault && 'missing' in fault ? fault.missing : null
        if (missing === null && !mixesFamilies(entry, names)) return []
        // PVE accepts edits of a rule whose security group is missing.
        const line = entry.type === 'group' ? '' : entry.type ? formatRule(entry) : formatAddress(entry)
        return { key: `${scope} ${section} ${line} ${missing}`, scope, missing }
      }),
    )
  })
}

const definitionsIn = (config: FirewallConfig | null): string[] =>
  ['aliases', 'ipset', 'groups'].flatMap((section) =>
    entriesOf(config, section).map(({ name, cidr }) => `${section} ${name} ${familyOf(cidr ?? null)}`),
  )

/** PVE removes an alias, set or group without looking for its uses, and then silently skips those rules. */
export async function referenceChecks(
  pve: PveReader,
  known: ClusterFirewall,
  scope: string,
  after: FirewallConfig,
): Promise<RunCheck[]> {
  const kept = definitionsIn(after)
  const losesName = definitionsIn(known.configs[scope] ?? null).some((name) => !kept.includes(name))
  const affectsAll = losesName && scope === 'datacenter'
  const model = await (affectsAll ? readAllScopes(pve, known) : readScopes(pve, known, []))
  const former = new Set(findFaults(model).map(({ key }) => key))
  const [fault] = findFaults(withConfig(model, scope, after)).filter(({ key }) => !former.has(key))
  const unread = Object.entries(model.configs).flatMap(([name, config]) =>
    config ? [] : (findGuest(model, name)?.name ?? parseScope(name).id),
  )
  const values = fault && { name: fault.missing ?? '', scope: describeScopeIn(model, fault.scope) }
  return listChecks(
    values?.name === '' && block('references', sayWith('firewall.mixed-families', values)),
    values?.name && losesName && block('references', sayWith('firewall.in-use', values)),
    values?.name && !losesName && block('references', say('firewall.no-such-name', { name: values.name })),
    affectsAll && unread.length > 0 && warn('uses', say('firewall.uses-unread', { names: listNames(unread) })),
    affectsAll && !pve.may('/vms', 'VM.Audit') && warn('hidden-uses', say('firewall.uses-hidden')),
  )
}
