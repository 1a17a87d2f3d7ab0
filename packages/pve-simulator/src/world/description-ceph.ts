import { z } from 'zod'
import { nonNegativeNumber, type ReadonlyInferred } from './description-node.ts'

export const Ceph = z.strictObject({
  /** The base health, before stopped nodes, stopped OSDs and flags are taken into account. */
  health: z.enum(['HEALTH_OK', 'HEALTH_WARN', 'HEALTH_ERR']),
  /** Ceph's names of the failing checks, such as OSD_DOWN. */
  checks: z.array(z.string()).exactOptional(),
  /** Checks that fail but do not count for the health, as after `ceph health mute`. */
  muted: z.array(z.string()).exactOptional(),
  /** Without `hosts`, these OSDs are spread over all nodes, and the first three nodes have a monitor. */
  osds: nonNegativeNumber.exactOptional(),
  osdsUp: nonNegativeNumber.exactOptional(),
  /** The nodes on which Ceph is installed. OSDs are numbered in this order; a host's last ones are those that are down. */
  hosts: z
    .array(
      z.strictObject({
        node: z.string(),
        osds: nonNegativeNumber.exactOptional(),
        osdsDown: nonNegativeNumber.exactOptional(),
        monitor: z.boolean().exactOptional(),
        /** By default, each monitor's node has a manager, or each node if no monitor is given. PVE only creates one with the first monitor. */
        manager: z.boolean().exactOptional(),
        metadataServer: z.boolean().exactOptional(),
      }),
    )
    .exactOptional(),
  /** What the pool spreads its three copies over. The default is `host`. */
  failureDomain: z.enum(['host', 'osd']).exactOptional(),
  /** OSD flags, such as `noout`. */
  flags: z.array(z.string()).exactOptional(),
  /** Seconds for which placement groups stay degraded after a node with OSDs has booted. The default is 90. */
  recovery: nonNegativeNumber.exactOptional(),
})
export type CephDescription = ReadonlyInferred<typeof Ceph>
