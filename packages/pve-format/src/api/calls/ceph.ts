import { flag, tolerantList, ignoredReply } from '../reply-schemas.ts'
import * as ceph from '../schemas/ceph.ts'
import { defineCall } from './define.ts'

/**
 * Ceph calls fail with "binary not installed" on a node without Ceph. For those under /cluster, that is the node that
 * receives the request.
 */
export const cephCalls = {
  clusterCephStatus: defineCall({ method: 'GET', path: '/cluster/ceph/status', reply: ceph.CephStatus }),
  cephStatus: defineCall({ method: 'GET', path: '/nodes/{node}/ceph/status', reply: ceph.CephStatus }),
  cephOsds: defineCall({ method: 'GET', path: '/nodes/{node}/ceph/osd', reply: ceph.CephOsds }),
  cephMonitors: defineCall({ method: 'GET', path: '/nodes/{node}/ceph/mon', reply: tolerantList(ceph.CephMonitor) }),
  cephMetadataServers: defineCall({
    method: 'GET',
    path: '/nodes/{node}/ceph/mds',
    reply: tolerantList(ceph.CephMetadataServer),
  }),
  /** Asks whether an action on one daemon is safe. `id` is the number of an OSD, or the name of any other daemon. */
  cephSafety: defineCall({
    method: 'GET',
    path: '/nodes/{node}/ceph/cmd-safety',
    params: { service: ['osd', 'mon', 'mds'], id: 'string', action: ['stop', 'destroy'] },
    reply: ceph.CephSafety,
  }),
  cephFlag: defineCall({ method: 'GET', path: '/cluster/ceph/flags/{flag}', reply: flag }),
  cephSetFlag: defineCall({
    method: 'PUT',
    path: '/cluster/ceph/flags/{flag}',
    params: { value: 'boolean' },
    reply: ignoredReply,
  }),
}
