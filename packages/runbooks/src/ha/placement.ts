/** Where HA's rules and groups let a guest run (pve-ha-manager: src/PVE/HA/Manager.pm, select_service_node). */
import type { StoredSettings } from '@steward/pve-format'
import { requestOf, splitPveList, type HaCluster, type HaGuest } from './cluster.ts'

/** A rule or group. Only those that keep guests on `nodes` have priorities. */
export type Rule = {
  id: string
  keep: 'nodes' | 'together' | 'apart'
  sids: readonly string[]
  priorities: ReadonlyMap<string, number>
  isStrict: boolean
  /** The nodes that a negative node rule names. */
  avoided?: readonly string[]
}

export const parseRule = (
  id: string,
  { affinity, type, resources, nodes, strict, restricted }: StoredSettings,
): Rule => ({
  id,
  keep: type !== 'resource-affinity' ? 'nodes' : affinity === 'positive' ? 'together' : 'apart',
  sids: splitPveList(resources),
  priorities: new Map(splitPveList(nodes).map((item) => [item.replace(/:.*/, ''), Number(item.split(':')[1] ?? 0)])),
  isStrict: (strict ?? restricted) === '1',
})

export const avoidsNodes = ({ type, affinity }: StoredSettings): boolean =>
  type === 'node-affinity' && affinity === 'negative'

/** A rule that avoids some nodes prefers all others. */
export function resolveRule(ha: HaCluster, id: string, settings: StoredSettings): Rule {
  const rule = parseRule(id, settings)
  if (!avoidsNodes(settings)) return rule
  const others = ha.nodes.filter(({ name }) => !rule.priorities.has(name))
  return { ...rule, avoided: [...rule.priorities.keys()], priorities: new Map(others.map(({ name }) => [name, 0])) }
}

export const parseGroup = (ha: HaCluster, id: string, group: StoredSettings): Rule => ({
  ...parseRule(id, group),
  sids: Object.keys(ha.resources).filter((sid) => ha.resources[sid]?.['group'] === id),
})

/** The nodes with the highest priority; empty if all have the same. */
export function firstChoiceOf({ priorities }: Rule): string[] {
  const highest = Math.max(...priorities.values())
  const first = [...priorities.keys()].filter((node) => priorities.get(node) === highest)
  return first.length === priorities.size ? [] : first
}

const parsedRules = new WeakMap<HaCluster, Rule[]>()

export function activeRulesOf(ha: HaCluster): Rule[] {
  const rules = parsedRules.get(ha) ?? [
    ...Object.entries(ha.groups ?? {}).map(([id, group]) => parseGroup(ha, id, group)),
    ...Object.entries(ha.rules).flatMap(([id, rule]) =>
      rule['disable'] === '1' || Object.hasOwn(ha.ruleErrors, id) ? [] : resolveRule(ha, id, rule),
    ),
  ]
  parsedRules.set(ha, rules)
  return rules
}

/** Guests that are kept together, also through a third one, share all their rules. `together` includes the guest. */
export function constraintsOf(ha: HaCluster, sid: string): { together: string[]; nodeRules: Rule[]; apart: Rule[] } {
  const all = activeRulesOf(ha)
  const together = new Set([sid])
  for (const member of together)
    for (const other of all.flatMap(({ keep, sids }) => (keep === 'together' && sids.includes(member) ? sids : [])))
      together.add(other)
  const own = all.filter(({ sids }) => sids.some((other) => together.has(other)))
  return {
    together: [...together],
    nodeRules: own.filter(({ keep }) => keep === 'nodes'),
    apart: own.filter(({ keep }) => keep === 'apart'),
  }
}

export const activeGuestsOf = (ha: HaCluster, sids: readonly string[] = Object.keys(ha.resources)): HaGuest[] =>
  sids.flatMap((sid) => {
    const resource = ha.resources[sid]
    return resource && requestOf(resource) === 'started' ? (ha.guests[sid] ?? []) : []
  })

export const usableNodesOf = (ha: HaCluster): string[] =>
  ha.nodes.flatMap(({ name, online, maintenance }) => (online && !maintenance ? name : []))

export function preferredNodes(rule: Rule | undefined, nodes: readonly string[]): string[] {
  const named = nodes.filter((node) => rule?.priorities.has(node))
  if (!rule || named.length === 0) return rule?.isStrict ? [] : [...nodes]
  const highest = Math.max(...named.map((node) => rule.priorities.get(node) ?? 0))
  return named.filter((node) => rule.priorities.get(node) === highest)
}

type Candidates = { nodes: string[]; nodeRule: Rule | undefined; rivals: { rule: string; guest: HaGuest }[] }

/** The nodes among which HA chooses. It does not fall back to a lower priority if `rivals` occupy the highest. */
export function candidatesOf(
  ha: HaCluster,
  sid: string,
  usable: readonly string[],
  moves: readonly Move[] = [],
): Candidates {
  const {
    together,
    nodeRules: [nodeRule],
    apart,
  } = constraintsOf(ha, sid)
  const preferred = preferredNodes(nodeRule, usable)
  const rivals = apart
    .flatMap(({ id, sids }) => {
      const all = [...new Set(sids.flatMap((other) => constraintsOf(ha, other).together))]
      // A migrating guest still occupies the node that it leaves.
      const leaving = moves.flatMap(({ guest }) => (all.includes(guest.sid) ? guest : []))
      return [...activeGuestsOf(ha, all), ...leaving].map((guest) => ({ rule: id, guest }))
    })
    .filter(({ guest }) => !together.includes(guest.sid) && preferred.includes(guest.node))
  const free = preferred.filter((node) => !rivals.some(({ guest }) => guest.node === node))
  const partners = activeGuestsOf(ha, together).filter((guest) => guest.sid !== sid)
  const countOn = (node: string) => partners.filter((guest) => guest.node === node).length
  const joined = free.filter(countOn).toSorted((a, b) => countOn(b) - countOn(a))
  return { nodes: joined.length > 0 ? joined.slice(0, 1) : free, nodeRule, rivals }
}

function mayStay(ha: HaCluster, { sid, node }: HaGuest, moves: readonly Move[]): boolean {
  const { failback, group = '' } = ha.resources[sid] ?? {}
  const movesBack = failback !== '0' && ha.groups?.[group]?.['nofailback'] !== '1'
  return !movesBack && candidatesOf(ha, sid, [node], moves).nodes.length > 0
}

export type Move = { guest: HaGuest; targets: readonly string[] }

/** The migrations that HA starts to meet its rules, and the cluster after them. It takes guests in the order of their IDs. */
export function settle(before: HaCluster): { moves: Move[]; ha: HaCluster } {
  const guests = { ...before.guests }
  const ha = { ...before, guests }
  const usable = usableNodesOf(ha)
  const moves: Move[] = []
  for (const guest of activeGuestsOf(ha, Object.keys(ha.resources).toSorted())) {
    if (guest.state === 'error' || !usable.includes(guest.node) || mayStay(ha, guest, moves)) continue
    const targets = candidatesOf(ha, guest.sid, usable, moves).nodes
    if (targets.length === 0 || targets.includes(guest.node)) continue
    const active = Map.groupBy(activeGuestsOf(ha), ({ node }) => node)
    const [node = guest.node] = targets.toSorted((a, b) => (active.get(a)?.length ?? 0) - (active.get(b)?.length ?? 0))
    moves.push({ guest, targets })
    // Local disks move along and replication turns around, so the way back has the same obstacles.
    guests[guest.sid] = { ...guest, node, obstacles: { ...guest.obstacles, [guest.node]: guest.obstacles[node] ?? [] } }
  }
  return { moves, ha }
}
