import { tolerantList, numeric } from '../reply-schemas.ts'
import * as cluster from '../schemas/cluster.ts'
import { defineCall } from './define.ts'

export const clusterCalls = {
  clusterResources: defineCall({
    method: 'GET',
    path: '/cluster/resources',
    params: { type: { maybe: ['vm', 'storage', 'node', 'sdn'] } },
    reply: cluster.Resources,
    // About 600 bytes for each guest, and some clusters have thousands.
    maxBytes: 24 * 1024 * 1024,
  }),
  clusterStatus: defineCall({ method: 'GET', path: '/cluster/status', reply: cluster.ClusterStatus }),
  clusterTasks: defineCall({ method: 'GET', path: '/cluster/tasks', reply: tolerantList(cluster.TaskRow) }),
  clusterHaStatus: defineCall({
    method: 'GET',
    path: '/cluster/ha/status/current',
    reply: tolerantList(cluster.HaStatusRow),
  }),
  clusterHaManager: defineCall({
    method: 'GET',
    path: '/cluster/ha/status/manager_status',
    reply: cluster.HaManagerStatus,
  }),
  clusterConfigNodes: defineCall({ method: 'GET', path: '/cluster/config/nodes', reply: cluster.ConfigNodes }),
  clusterConfigTotem: defineCall({ method: 'GET', path: '/cluster/config/totem', reply: cluster.Totem }),
  clusterConfigJoin: defineCall({
    method: 'GET',
    path: '/cluster/config/join',
    params: { node: 'string?' },
    reply: cluster.JoinInfo,
  }),
  clusterConfigQdevice: defineCall({ method: 'GET', path: '/cluster/config/qdevice', reply: cluster.Qdevice }),
  clusterOptions: defineCall({ method: 'GET', path: '/cluster/options', reply: cluster.ClusterOptions }),
  clusterBackup: defineCall({ method: 'GET', path: '/cluster/backup', reply: tolerantList(cluster.BackupJob) }),
  /** Lists the next times at which a calendar event fires. */
  scheduleAnalyze: defineCall({
    method: 'GET',
    path: '/cluster/jobs/schedule-analyze',
    params: { schedule: 'string', starttime: 'integer?', iterations: 'integer?' },
    reply: tolerantList(cluster.ScheduledRun),
  }),
  clusterNotBackedUp: defineCall({
    method: 'GET',
    path: '/cluster/backup-info/not-backed-up',
    reply: tolerantList(cluster.NotBackedUp),
  }),
  /**
   * Lists the disks that a backup job covers. PVE reads them from the cluster file system, so unreachable nodes are
   * included.
   */
  clusterBackupVolumes: defineCall({
    method: 'GET',
    path: '/cluster/backup/{id}/included_volumes',
    reply: cluster.BackupVolumes,
  }),
  notificationWebhooks: defineCall({
    method: 'GET',
    path: '/cluster/notifications/endpoints/webhook',
    reply: tolerantList(cluster.NotificationWebhook),
    since: '8.3',
  }),
  notificationMatchers: defineCall({
    method: 'GET',
    path: '/cluster/notifications/matchers',
    reply: tolerantList(cluster.NotificationMatcher),
    since: '8.1',
  }),
  clusterReplication: defineCall({
    method: 'GET',
    path: '/cluster/replication',
    reply: tolerantList(cluster.Replication),
  }),
  clusterLog: defineCall({
    method: 'GET',
    path: '/cluster/log',
    params: { max: 'integer?' },
    reply: tolerantList(cluster.LogRow),
  }),
  clusterNextId: defineCall({ method: 'GET', path: '/cluster/nextid', params: { vmid: 'integer?' }, reply: numeric }),
  haResources: defineCall({
    method: 'GET',
    path: '/cluster/ha/resources',
    params: { type: { maybe: ['ct', 'vm'] } },
    reply: tolerantList(cluster.HaResource),
  }),
  haRules: defineCall({
    method: 'GET',
    path: '/cluster/ha/rules',
    params: { type: { maybe: ['node-affinity', 'resource-affinity'] } },
    reply: tolerantList(cluster.HaRule),
    since: '9.0',
  }),
  haGroups: defineCall({ method: 'GET', path: '/cluster/ha/groups', reply: tolerantList(cluster.HaGroup) }),
  /** PVE only lists the VNets that the user may see. */
  sdnVnets: defineCall({ method: 'GET', path: '/cluster/sdn/vnets', reply: tolerantList(cluster.Vnet) }),
  nodes: defineCall({ method: 'GET', path: '/nodes', reply: tolerantList(cluster.NodeRow) }),
}
