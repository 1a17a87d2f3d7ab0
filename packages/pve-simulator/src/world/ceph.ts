import type { CephDescription } from './description.ts'
import type { Node } from './node.ts'
import type { World } from './world.ts'

export interface Osd {
  readonly id: number
  readonly node: string
  /** The daemon is down although its node runs. */
  readonly stopped: boolean
}

/** One pool with three copies, each on another host, of which two are needed. */
export interface Ceph {
  readonly installedOn: readonly string[]
  readonly osds: readonly Osd[]
  readonly monitors: readonly string[]
  readonly flags: Set<string>
  /** Checks that fail for reasons that are not simulated, with their messages. */
  readonly checks: ReadonlyMap<string, string>
  readonly health: CephDescription['health']
  readonly muted: ReadonlySet<string>
  readonly recovery: number
}

type Host = NonNullable<CephDescription['hosts']>[number]

export function makeCeph(given: CephDescription, nodes: readonly string[], message = ''): Ceph {
  const hosts = given.hosts ?? spread(given, nodes)
  const osds = hosts.flatMap(({ node, osds: count = 0, osdsDown = 0 }) =>
    Array.from({ length: count }, (_, index) => ({ node, stopped: index >= count - osdsDown })),
  )
  return {
    installedOn: hosts.map(({ node }) => node),
    osds: osds.map(({ node, stopped }, id) => ({ id, node, stopped })),
    monitors: hosts.filter(({ monitor }) => monitor).map(({ node }) => node),
    flags: new Set(given.flags),
    checks: new Map([...(given.checks ?? []), ...(given.muted ?? [])].map((name) => [name, message])),
    health: given.health,
    muted: new Set(given.muted),
    recovery: given.recovery ?? 90,
  }
}

function spread({ osds = 0, osdsUp = osds }: CephDescription, nodes: readonly string[]): Host[] {
  const share = (count: number, index: number): number => Math.max(0, Math.ceil((count - index) / nodes.length))
  return nodes.map((node, index) => ({
    node,
    osds: share(osds, index),
    osdsDown: share(osds, index) - share(osdsUp, index),
    monitor: index < 3,
  }))
}

/** What the monitors that `viewer` reaches know. */
export interface CephView {
  readonly quorum: readonly string[]
  readonly down: readonly Osd[]
  /** Hosts with copies that are missing or out of date. */
  readonly degradedHosts: ReadonlySet<string>
}

export function viewOf(world: World, ceph: Ceph, viewer: Node): CephView {
  const isReached = (name: string): boolean => {
    const node = world.nodes.get(name)
    return node !== undefined && world.linked(viewer, node)
  }
  const isRecovering = (osd: Osd): boolean => world.age(world.nodes.get(osd.node)?.bootedAt ?? 0) < ceph.recovery
  const down = ceph.osds.filter((osd) => osd.stopped || !isReached(osd.node))
  return {
    quorum: ceph.monitors.filter(isReached),
    down,
    degradedHosts: new Set([...down, ...ceph.osds.filter(isRecovering)].map(({ node }) => node)),
  }
}

export const isMajority = (ceph: Ceph, monitors: number): boolean =>
  ceph.monitors.length === 0 || monitors * 2 > ceph.monitors.length
