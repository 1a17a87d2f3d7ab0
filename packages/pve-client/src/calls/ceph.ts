import * as ceph from '../schemas/ceph.ts'
import { flag, list, nothing } from '../wire.ts'
import { define } from './define.ts'

/**
 * Ceph calls fail with "binary not installed" on a node without Ceph. For those under /cluster, that is the node that
 * receives the request.
 */
export const cephCalls = {
  clusterCephStatus: define({ method: 'GET', path: '/cluster/ceph/status', reply: ceph.CephStatus }),
  cephStatus: define({ method: 'GET', path: '/nodes/{node}/ceph/status', reply: ceph.CephStatus }),
  cephOsds: define({ method: 'GET', path: '/nodes/{node}/ceph/osd', reply: ceph.CephOsds }),
  cephMonitors: define({ method: 'GET', path: '/nodes/{node}/ceph/mon', reply: list(ceph.CephMonitor) }),
  cephMetadataServers: define({ method: 'GET', path: '/nodes/{node}/ceph/mds', reply: list(ceph.CephMetadataServer) }),
  /** Asks whether an action on one daemon is safe. `id` is the number of an OSD, or the name of any other daemon. */
  cephSafety: define({
    method: 'GET',
    path: '/nodes/{node}/ceph/cmd-safety',
    params: { service: ['osd', 'mon', 'mds'], id: 'string', action: ['stop', 'destroy'] },
    reply: ceph.CephSafety,
  }),
  cephFlag: define({ method: 'GET', path: '/cluster/ceph/flags/{flag}', reply: flag }),
  cephSetFlag: define({
    method: 'PUT',
    path: '/cluster/ceph/flags/{flag}',
    params: { value: 'boolean' },
    reply: nothing,
  }),
}
