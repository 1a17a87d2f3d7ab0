import type { HaService, World } from '../world/world.ts'

export type HaEntry = Record<string, string | number>

export const itemsOf = (list: string | number | undefined): string[] =>
  String(list ?? '')
    .split(',')
    .filter(Boolean)

export const prioritiesOf = ({ nodes }: HaEntry): Map<string, number> =>
  new Map(itemsOf(nodes).map((item) => [item.split(':')[0] ?? '', Number(item.split(':')[1] ?? 0)]))

/** A cluster keeps its groups until all nodes have been upgraded. */
export const usesHaGroups = (world: World): boolean => world.pve === '8.4' || world.haGroups.length > 0

/** Why HA ignores a rule (pve-ha-manager: src/PVE/HA/Rules.pm, check_feasibility). */
export function ruleError(world: World, rule: HaEntry): string | undefined {
  if (Number(rule.disable)) return undefined
  const sids = itemsOf(rule.resources)
  const sharedWith = (other: HaEntry) => itemsOf(other.resources).filter((sid) => sids.includes(sid))
  const others = world.haRules.filter(
    (other) => other.rule !== rule.rule && !Number(other.disable) && sharedWith(other).length > 0,
  )
  const isRanked = (entry: HaEntry) => new Set(prioritiesOf(entry).values()).size > 1
  if (others.some((other) => other.type !== rule.type && (isRanked(other) || isRanked(rule))))
    return 'resources are in node affinity rules with multiple priorities'
  const alike = others.filter(({ type }) => type === rule.type)
  if (rule.type === 'node-affinity')
    return alike[0] && `resource '${sharedWith(alike[0])[0]}' is already used in another node affinity rule`
  if (sids.length < 2) return 'rule is ineffective as there are less than two resources'
  if (rule.affinity === 'negative' && sids.length > world.members().length)
    return 'rule defines more resources than available nodes'
  const opposite = alike.find((other) => other.affinity !== rule.affinity && sharedWith(other).length > 1)
  return opposite && `rule shares two or more resources with a ${opposite.affinity} resource affinity rule`
}

/** The node that HA wants for a service. It looks at neither storages nor networks. */
export function selectNode(world: World, service: HaService, online: readonly string[]): string | undefined {
  const rules = world.haRules.filter((rule) => !Number(rule.disable) && !ruleError(world, rule))
  const naming = (sids: readonly string[]) =>
    rules.filter((rule) => itemsOf(rule.resources).some((sid) => sids.includes(sid)))
  const related = (affinity: string, sids: readonly string[]) =>
    naming(sids)
      .flatMap((rule) => (rule.affinity === affinity ? itemsOf(rule.resources) : []))
      .filter((sid) => !sids.includes(sid))
  const nodesOf = (sids: readonly string[]) =>
    sids
      .flatMap((sid) => world.services.get(sid) ?? [])
      .flatMap((other) => (other.request === 'started' ? (other.target ?? other.node) : []))

  const partners = related('positive', [service.sid])
  const own = [service.sid, ...partners]
  const limit =
    world.haGroups.find(({ group }) => group === service.group) ?? naming(own).find(({ nodes }) => nodes) ?? {}
  const priorities = prioritiesOf(limit)
  const rank = (node: string) => priorities.get(node) ?? -1
  const allowed = online.filter((node) => priorities.has(node) || !Number(limit.strict ?? limit.restricted))
  const stays = (service.failback === 0 || Number(limit.nofailback) === 1) && allowed.includes(service.node)
  const highest = Math.max(...allowed.map(rank))
  const taken = nodesOf(related('negative', own))
  const free = allowed.filter(
    (node) => (rank(node) === highest || (stays && node === service.node)) && !taken.includes(node),
  )
  const joined = free.filter((node) => nodesOf(partners).includes(node))
  const candidates = joined.length > 0 ? joined : free
  if (candidates.includes(service.node)) return service.node
  const used = nodesOf([...world.services.keys()])
  const load = (node: string) => used.filter((other) => other === node).length
  return candidates.toSorted((a, b) => load(a) - load(b) || (a < b ? -1 : 1))[0]
}
