import type { CephDescription } from './description.ts'

export interface Osd {
  readonly id: number
  readonly node: string
}

/** A simulated Ceph cluster: one pool with three replicas, of which two are required. */
export interface Ceph {
  readonly installedOn: readonly string[]
  readonly osds: readonly Osd[]
  readonly monitors: readonly string[]
  readonly managers: readonly string[]
  /** The OSDs and managers that are down although their node is running, such as `osd.3` and `mgr.pve1`. */
  readonly stopped: Set<string>
  readonly failureDomain: 'host' | 'osd'
  readonly metadataServers: readonly string[]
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
    osds: osds.map(({ node }, id) => ({ id, node })),
    managers: hosts
      .filter(({ monitor, manager = monitor ?? !hosts.some((host) => host.monitor) }) => manager)
      .map(({ node }) => node),
    stopped: new Set(osds.flatMap(({ stopped }, id) => (stopped ? `osd.${id}` : []))),
    failureDomain: given.failureDomain ?? 'host',
    metadataServers: hosts.filter(({ metadataServer }) => metadataServer).map(({ node }) => node),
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
