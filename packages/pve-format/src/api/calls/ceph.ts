import { tolerantList } from '../reply-schemas.ts'
import * as ceph from '../schemas/ceph.ts'
import { get, read } from './define.ts'

/**
 * Ceph calls fail with "binary not installed" on a node without Ceph. For those under /cluster, that is the node that
 * receives the request.
 */
export const cephCalls = {
  clusterCephStatus: get('/cluster/ceph/status', ceph.CephStatus),
  cephStatus: get('/nodes/{node}/ceph/status', ceph.CephStatus),
  cephOsds: get('/nodes/{node}/ceph/osd', ceph.CephOsds),
  cephCrushMap: get('/nodes/{node}/ceph/crush', ceph.CephCrushMap),
  cephPools: get('/nodes/{node}/ceph/pool', tolerantList(ceph.CephPool)),
  cephMonitors: read('/nodes/{node}/ceph/mon'),
  cephManagers: read('/nodes/{node}/ceph/mgr'),
  cephMetadataServers: get('/nodes/{node}/ceph/mds', tolerantList(ceph.CephMetadataServer)),
  /** Asks whether an action on one daemon is safe. `id` is the number of an OSD, or the name of any other daemon. */
  cephSafety: read('/nodes/{node}/ceph/cmd-safety', {
    params: { service: ['osd', 'mon', 'mds'], id: 'string', action: ['stop', 'destroy'] },
  }),
  cephFlag: read('/cluster/ceph/flags/{flag}'),
}
