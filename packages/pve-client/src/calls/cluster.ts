import * as cluster from '../schemas/cluster.ts'
import { list, numeric } from '../wire.ts'
import { define } from './define.ts'

export const clusterCalls = {
  clusterResources: define({
    method: 'GET',
    path: '/cluster/resources',
    params: { type: { maybe: ['vm', 'storage', 'node', 'sdn'] } },
    reply: cluster.Resources,
    // About 600 bytes for each guest, and some clusters have thousands.
    maxBytes: 24 * 1024 * 1024,
  }),
  clusterStatus: define({ method: 'GET', path: '/cluster/status', reply: cluster.ClusterStatus }),
  clusterTasks: define({ method: 'GET', path: '/cluster/tasks', reply: list(cluster.TaskRow) }),
  clusterHaStatus: define({ method: 'GET', path: '/cluster/ha/status/current', reply: list(cluster.HaStatusRow) }),
  clusterHaManager: define({
    method: 'GET',
    path: '/cluster/ha/status/manager_status',
    reply: cluster.HaManagerStatus,
  }),
  clusterConfigNodes: define({ method: 'GET', path: '/cluster/config/nodes', reply: cluster.ConfigNodes }),
  clusterConfigTotem: define({ method: 'GET', path: '/cluster/config/totem', reply: cluster.Totem }),
  clusterConfigJoin: define({
    method: 'GET',
    path: '/cluster/config/join',
    params: { node: 'string?' },
    reply: cluster.JoinInfo,
  }),
  clusterConfigQdevice: define({ method: 'GET', path: '/cluster/config/qdevice', reply: cluster.Qdevice }),
  clusterOptions: define({ method: 'GET', path: '/cluster/options', reply: cluster.ClusterOptions }),
  clusterBackup: define({ method: 'GET', path: '/cluster/backup', reply: list(cluster.BackupJob) }),
  /** Lists the next times at which a calendar event fires. */
  scheduleAnalyze: define({
    method: 'GET',
    path: '/cluster/jobs/schedule-analyze',
    params: { schedule: 'string', starttime: 'integer?', iterations: 'integer?' },
    reply: list(cluster.ScheduledRun),
  }),
  clusterNotBackedUp: define({
    method: 'GET',
    path: '/cluster/backup-info/not-backed-up',
    reply: list(cluster.NotBackedUp),
  }),
  /**
   * Lists the disks that a backup job covers. PVE reads them from the cluster file system, so unreachable nodes are
   * included.
   */
  clusterBackupVolumes: define({
    method: 'GET',
    path: '/cluster/backup/{id}/included_volumes',
    reply: cluster.BackupVolumes,
  }),
  notificationWebhooks: define({
    method: 'GET',
    path: '/cluster/notifications/endpoints/webhook',
    reply: list(cluster.NotificationWebhook),
    since: '8.3',
  }),
  notificationMatchers: define({
    method: 'GET',
    path: '/cluster/notifications/matchers',
    reply: list(cluster.NotificationMatcher),
    since: '8.1',
  }),
  clusterReplication: define({ method: 'GET', path: '/cluster/replication', reply: list(cluster.Replication) }),
  clusterLog: define({
    method: 'GET',
    path: '/cluster/log',
    params: { max: 'integer?' },
    reply: list(cluster.LogRow),
  }),
  clusterNextId: define({ method: 'GET', path: '/cluster/nextid', params: { vmid: 'integer?' }, reply: numeric }),
  haResources: define({
    method: 'GET',
    path: '/cluster/ha/resources',
    params: { type: { maybe: ['ct', 'vm'] } },
    reply: list(cluster.HaResource),
  }),
  haRules: define({
    method: 'GET',
    path: '/cluster/ha/rules',
    params: { type: { maybe: ['node-affinity', 'resource-affinity'] } },
    reply: list(cluster.HaRule),
    since: '9.0',
  }),
  haGroups: define({ method: 'GET', path: '/cluster/ha/groups', reply: list(cluster.HaGroup) }),
  /** PVE only lists the VNets that the user may see. */
  sdnVnets: define({ method: 'GET', path: '/cluster/sdn/vnets', reply: list(cluster.Vnet) }),
  nodes: define({ method: 'GET', path: '/nodes', reply: list(cluster.NodeRow) }),
}
