import { flag, tolerantList } from '../reply-schemas.ts'
import * as ceph from '../schemas/ceph.ts'
import { get } from './define.ts'

/**
 * Ceph calls fail with "binary not installed" on a node without Ceph. For those under /cluster, that is the node that
 * receives the request.
 */
export const cephCalls = {
  clusterCephStatus: get('/cluster/ceph/status', ceph.CephStatus),
  cephStatus: get('/nodes/{node}/ceph/status', ceph.CephStatus),
  cephOsds: get('/nodes/{node}/ceph/osd', ceph.CephOsds),
  cephMonitors: get('/nodes/{node}/ceph/mon', tolerantList(ceph.CephMonitor)),
  cephMetadataServers: get('/nodes/{node}/ceph/mds', tolerantList(ceph.CephMetadataServer)),
  /** Asks whether an action on one daemon is safe. `id` is the number of an OSD, or the name of any other daemon. */
  cephSafety: get('/nodes/{node}/ceph/cmd-safety', ceph.CephSafety, {
    params: { service: ['osd', 'mon', 'mds'], id: 'string', action: ['stop', 'destroy'] },
  }),
  cephFlag: get('/cluster/ceph/flags/{flag}', flag),
}
