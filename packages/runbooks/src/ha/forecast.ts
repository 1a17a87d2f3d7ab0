import type { TranslatableMessage } from '@steward/contracts'
import { inEachLanguage, languages, toParams } from '@steward/messages'
import { phrase } from '../messages/phrases.ts'
import { say } from '../say.ts'
import { requestOf, type HaCluster, type HaGuest, type Obstacle } from './cluster.ts'
import { activeGuestsOf, candidatesOf, constraintsOf, usableNodesOf } from './placement.ts'

/** What becomes of a guest when its node fails. `inactive`: HA is not asked to run it. */
export type Forecast = {
  outcome: 'restarts' | 'uncertain' | 'stays-off' | 'unknown' | 'inactive'
  /** The nodes on which it could restart. */
  nodes: readonly string[]
  reasons: readonly TranslatableMessage[]
}

const maxReasons = 3
const distinct = (messages: readonly TranslatableMessage[]): TranslatableMessage[] =>
  [...new Map(messages.map((says) => [JSON.stringify(says), says])).values()].slice(0, maxReasons)

const staysOff = (...reasons: TranslatableMessage[]): Forecast => ({
  outcome: 'stays-off',
  nodes: [],
  reasons: distinct(reasons),
})

export function forecastFailover(ha: HaCluster, sid: string): Forecast {
  const [guest, resource] = [ha.guests[sid], ha.resources[sid]]
  if (!resource || requestOf(resource) !== 'started') return { outcome: 'inactive', nodes: [], reasons: [] }
  if (!guest) return { outcome: 'unknown', nodes: [], reasons: [say('failover.no-config')] }
  const isQuorate = ha.nodes.find(({ name }) => name === guest.node)?.isQuorateWithout
  if (ha.nodes.length === 1) return staysOff(say('failover.one-node'))
  if (guest.state === 'error') return staysOff()
  if (ha.isDisarmed) return staysOff(say('failover.disarmed'))
  // Only its own node ends a freeze (pve-ha-manager: src/PVE/HA/Manager.pm, manage).
  if (guest.state === 'freeze') return staysOff(say('failover.frozen', { node: guest.node }))
  if (isQuorate === false) return staysOff(say('failover.no-quorum', { node: guest.node }))
  const forecast = forecastPlacement(ha, guest)
  return isQuorate || forecast.outcome === 'stays-off'
    ? forecast
    : { ...forecast, outcome: 'unknown', reasons: [say('failover.no-votes')] }
}

function forecastPlacement(ha: HaCluster, guest: HaGuest): Forecast {
  const candidates = recoveryNodesOf(ha, guest)
  if (candidates.length === 0) return staysOff(...whyNoNode(ha, guest))
  const nodes = candidates.filter((node) => !guest.obstacles[node]?.some(({ level }) => level === 'fails'))
  const obstacles = [...candidates.flatMap((node) => guest.obstacles[node] ?? []), ...memoryObstacles(ha, guest, nodes)]
  const at = (wanted: Obstacle['level']) => obstacles.flatMap(({ level, says }) => (level === wanted ? says : []))
  if (nodes.length === 0) return staysOff(...at('fails'))
  const risks = distinct([...at('fails'), ...at('doubt')])
  const advice = nodes.length < candidates.length ? [say('failover.needs-rule', eitherOf([guest.node, ...nodes]))] : []
  if (risks.length > 0) return { outcome: 'uncertain', nodes, reasons: [...risks, ...advice] }
  return {
    outcome: at('unknown').length > 0 ? 'unknown' : 'restarts',
    nodes,
    reasons: distinct([...at('unknown'), ...at('note')]),
  }
}

const otherNodes = (ha: HaCluster, guest: HaGuest): string[] => usableNodesOf(ha).filter((node) => node !== guest.node)

/** The nodes that HA would choose from, whether or not the guest can run there. */
export const recoveryNodesOf = (ha: HaCluster, guest: HaGuest): string[] =>
  candidatesOf(ha, guest.sid, otherNodes(ha, guest)).nodes

function whyNoNode(ha: HaCluster, guest: HaGuest): TranslatableMessage[] {
  const { nodeRule, rivals } = candidatesOf(ha, guest.sid, otherNodes(ha, guest))
  const limit = nodeRule?.isStrict ? nodeRule : null
  const away = ha.nodes.filter(
    ({ name, online, maintenance }) =>
      name !== guest.node && (!online || maintenance) && (limit?.priorities.has(name) ?? true),
  )
  return [
    ...(limit ? [say('failover.limited', { id: limit.id, ...eitherOf([...limit.priorities.keys()]) })] : []),
    ...rivals.map(({ rule, guest: { name, node } }) => say('failover.apart', { id: rule, name, node })),
    ...away.map(({ name, online }) => say(online ? 'failover.maintenance' : 'failover.offline', { node: name })),
  ]
}

type Demand = { memory: number; nodes: readonly string[] }
const demandsByCluster = new WeakMap<HaCluster, Map<string, Demand[]>>()

/** What a node's guests need elsewhere. Kept, because each of them asks. */
function demandsOf(ha: HaCluster, failed: string): Demand[] {
  const demands =
    demandsByCluster.get(ha) ??
    Map.groupBy(
      activeGuestsOf(ha).map((guest) => ({
        from: guest.node,
        memory: guest.memory,
        nodes: recoveryNodesOf(ha, guest),
      })),
      ({ from }) => from,
    )
  demandsByCluster.set(ha, demands)
  return demands.get(failed) ?? []
}

const totalMemory = (guests: readonly { memory: number }[]): number =>
  guests.reduce((sum, { memory }) => sum + memory, 0)

/** Each node must hold the guest with its partners, and the nodes together all guests that have no other choice. */
function memoryObstacles(ha: HaCluster, guest: HaGuest, names: readonly string[]): Obstacle[] {
  const nodes = ha.nodes.filter(({ name }) => names.includes(name))
  const own = totalMemory(activeGuestsOf(ha, constraintsOf(ha, guest.sid).together))
  const small = nodes.flatMap(({ name: node, memoryFree }): Obstacle[] => {
    if (memoryFree === null) return [{ level: 'unknown', says: say('failover.memory-unknown', { node }) }]
    return memoryFree < own ? [{ level: 'doubt', says: say('failover.memory', { node }) }] : []
  })
  const bound = demandsOf(ha, guest.node).filter(
    (other) => other.nodes.length > 0 && other.nodes.every((node) => names.includes(node)),
  )
  const free = nodes.reduce((sum, { memoryFree }) => sum + (memoryFree ?? 0), 0)
  return small.length > 0 || totalMemory(bound) <= free
    ? small
    : [{ level: 'doubt', says: say('failover.memory-all', { node: guest.node }) }]
}

const maxNamedNodes = 4

/** The message parameter `nodes`, such as "alder or birch". */
export function eitherOf(nodes: readonly string[]): Record<string, string> {
  const [last = '', first] = [nodes.at(-1), nodes.slice(0, -1)]
  if (nodes.length > maxNamedNodes) return { nodes: `${nodes.slice(0, maxNamedNodes).join(', ')} …` }
  return first.length === 0
    ? { nodes: last }
    : toParams(
        'nodes',
        phrase('either', { first: inEachLanguage((locale) => first.join(languages[locale].listSeparator)), last }),
      )
}

export const sayOutcome = ({ outcome, nodes }: Forecast): TranslatableMessage =>
  say(`failover.${outcome}`, eitherOf(nodes))
