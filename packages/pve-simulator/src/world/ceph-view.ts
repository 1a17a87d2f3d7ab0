import type { Ceph, Osd } from './ceph.ts'
import type { Node } from './node.ts'
import type { World } from './world.ts'

/** Ceph's state according to the monitors that a node can reach. */
export interface CephView {
  readonly quorum: readonly string[]
  /** The running managers. The first one is active. */
  readonly managers: readonly string[]
  readonly down: readonly Osd[]
  /** Hosts with copies that are missing or out of date. */
  readonly degradedHosts: ReadonlySet<string>
}

export function cephViewOf(world: World, ceph: Ceph, viewer: Node): CephView {
  const isReached = (name: string): boolean => {
    const node = world.nodes.get(name)
    return node !== undefined && world.linked(viewer, node)
  }
  const isRecovering = (osd: Osd): boolean => world.age(world.nodes.get(osd.node)?.bootedAt ?? 0) < ceph.recovery
  const down = ceph.osds.filter((osd) => ceph.stopped.has(`osd.${osd.id}`) || !isReached(osd.node))
  return {
    quorum: ceph.monitors.filter((name) => isReached(name) && !ceph.stopped.has(`mon.${name}`)),
    managers: ceph.managers.filter((name) => isReached(name) && !ceph.stopped.has(`mgr.${name}`)),
    down,
    degradedHosts: new Set([...down, ...ceph.osds.filter(isRecovering)].map(({ node }) => node)),
  }
}

export const hasMonitorMajority = (ceph: Ceph, monitors: number): boolean =>
  ceph.monitors.length === 0 || monitors * 2 > ceph.monitors.length
