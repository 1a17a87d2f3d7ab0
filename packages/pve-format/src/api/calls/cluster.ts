import { tolerantList } from '../reply-schemas.ts'
import * as cluster from '../schemas/cluster.ts'
import { get, read } from './define.ts'

export const clusterCalls = {
  clusterResources: get('/cluster/resources', cluster.Resources, {
    params: { type: { maybe: ['vm', 'storage', 'node', 'sdn'] } },
    // About 600 bytes for each guest, and some clusters have thousands.
    maxBytes: 24 * 1024 * 1024,
  }),
  clusterStatus: get('/cluster/status', cluster.ClusterStatus),
  clusterTasks: get('/cluster/tasks', tolerantList(cluster.TaskRow)),
  clusterHaStatus: get('/cluster/ha/status/current', tolerantList(cluster.HaStatusRow)),
  clusterHaManager: get('/cluster/ha/status/manager_status', cluster.HaManagerStatus),
  clusterConfigNodes: get('/cluster/config/nodes', cluster.ConfigNodes),
  clusterConfigTotem: get('/cluster/config/totem', cluster.Totem),
  clusterConfigJoin: get('/cluster/config/join', cluster.JoinInfo, { params: { node: 'string?' } }),
  clusterConfigQdevice: get('/cluster/config/qdevice', cluster.Qdevice),
  clusterOptions: get('/cluster/options', cluster.ClusterOptions),
  clusterBackup: get('/cluster/backup', tolerantList(cluster.BackupJob)),
  /** Lists the next times at which a calendar event fires. */
  scheduleAnalyze: read('/cluster/jobs/schedule-analyze', {
    params: { schedule: 'string', starttime: 'integer?', iterations: 'integer?' },
  }),
  clusterNotBackedUp: read('/cluster/backup-info/not-backed-up'),
  /**
   * Lists the disks that a backup job covers. PVE reads them from the cluster file system, so unreachable nodes are
   * included.
   */
  clusterBackupVolumes: get('/cluster/backup/{id}/included_volumes', cluster.BackupVolumes),
  notificationWebhooks: read('/cluster/notifications/endpoints/webhook', {
    since: '8.3',
  }),
  notificationMatchers: read('/cluster/notifications/matchers', {
    since: '8.1',
  }),
  clusterReplication: get('/cluster/replication', tolerantList(cluster.Replication)),
  clusterLog: get('/cluster/log', tolerantList(cluster.LogRow), { params: { max: 'integer?' } }),
  clusterNextId: read('/cluster/nextid', { params: { vmid: 'integer?' } }),
  haResources: get('/cluster/ha/resources', tolerantList(cluster.HaResource), {
    params: { type: { maybe: ['ct', 'vm'] } },
  }),
  haRules: get('/cluster/ha/rules', tolerantList(cluster.HaRule), {
    params: { type: { maybe: ['node-affinity', 'resource-affinity'] } },
    since: '9.0',
  }),
  haGroups: get('/cluster/ha/groups', tolerantList(cluster.HaGroup)),
  /** PVE only lists the VNets that the user may see. */
  sdnVnets: get('/cluster/sdn/vnets', tolerantList(cluster.Vnet)),
  nodes: get('/nodes', tolerantList(cluster.NodeRow)),
}
