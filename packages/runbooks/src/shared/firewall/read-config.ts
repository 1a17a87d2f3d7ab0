import { textPropertiesOf } from '@steward/contracts'
import { parseScope, type FirewallConfig, type FirewallEntry } from '@steward/verdicts/firewall'
import type { PveReader } from '../../pve-reader.ts'

type Reader = Pick<PveReader, 'get'>

/** Where a scope's firewall is in PVE's API: `path` with `values`. `name` is that of its node or guest. */
export type FirewallTarget = { scope: string; name: string; path: string; values: Readonly<Record<string, string>> }

type Hosts = {
  nodes: readonly { name: string }[]
  guests: readonly { vmid: number; name: string | null; node: string; kind: string }[]
}

export const datacenterTarget: FirewallTarget = { scope: 'datacenter', name: '', path: '/cluster/firewall', values: {} }

/** null if the node or guest does not exist. A security group belongs to the datacenter. */
export function findFirewallTarget(scope: string, { nodes, guests }: Hosts): FirewallTarget | null {
  const { level, id } = parseScope(scope)
  if (level === 'node')
    return nodes.some(({ name }) => name === id)
      ? { scope, name: id, path: '/nodes/{node}/firewall', values: { node: id } }
      : null
  if (level !== 'guest') return scope === 'datacenter' || level === 'group' ? datacenterTarget : null
  const guest = guests.find(({ vmid }) => String(vmid) === id)
  if (!guest) return null
  return {
    scope,
    name: guest.name ?? id,
    path: `/nodes/{node}/${guest.kind}/{vmid}/firewall`,
    values: { node: guest.node, vmid: id },
  }
}

export function locateSection(
  { path, values }: FirewallTarget,
  section: string,
): Pick<FirewallTarget, 'path' | 'values'> {
  const [list, name] = section.split('/')
  if (name === undefined) return { path: `${path}/${list}`, values }
  const key = list === 'groups' ? 'group' : 'name'
  return { path: `${path}/${list}/{${key}}`, values: { ...values, [key]: name } }
}

function toEntry({
  digest: _digest,
  pos: _pos,
  ipversion: _version,
  errors,
  group,
  ...row
}: Record<string, unknown>): FirewallEntry {
  const error = Object.values(textPropertiesOf(errors))
    .map((text) => text.trim())
    .toSorted()
    .join('; ')
  const values = Object.entries({ name: group, ...row, error }).flatMap(([key, value]) =>
    typeof value === 'number' || (typeof value === 'string' && value !== '') ? [[key, String(value)] as const] : [],
  )
  // PVE's order of keys changes with every call, and a plan must not.
  return Object.fromEntries(values.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

export async function readFirewallSection(
  pve: Reader,
  target: FirewallTarget,
  section: string,
): Promise<{ entries: FirewallEntry[]; digest: string | null }> {
  const { path, values } = locateSection(target, section)
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- all scopes have the same calls below their paths
  const rows: Record<string, unknown>[] = [await pve.get(path as '/cluster/firewall/rules', values)].flat()
  const digest = rows[0]?.['digest']
  return { entries: rows.map(toEntry), digest: typeof digest === 'string' ? digest : null }
}

const sectionsOf = { node: ['options', 'rules'], guest: ['options', 'rules', 'aliases', 'ipset'] }

/** One call at a time, because a node has only three workers. */
export async function readFirewallConfig(
  pve: Reader,
  target: FirewallTarget,
  only?: readonly string[],
): Promise<FirewallConfig> {
  const { level } = parseScope(target.scope)
  const sections = [
    ...(only ?? (level === 'node' || level === 'guest' ? sectionsOf[level] : [...sectionsOf.guest, 'groups'])),
  ]
  const config: Record<string, FirewallEntry[]> = {}
  for (const section of sections) {
    const { entries } = await readFirewallSection(pve, target, section)
    config[section] = entries
    if (section === 'ipset' || section === 'groups') sections.push(...entries.map(({ name }) => `${section}/${name}`))
  }
  return config
}
