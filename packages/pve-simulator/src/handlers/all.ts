import { diskReadHandlers } from '../disks/reads.ts'
import { diskWriteHandlers } from '../disks/writes.ts'
import { firewallHandlers } from '../firewall/handlers.ts'
import type { Handlers } from '../protocol/context.ts'
import { accessHandlers } from './access.ts'
import { groupHandlers } from './groups.ts'
import { aptHandlers } from './apt.ts'
import { backupFileHandlers } from './backup-files.ts'
import { backupHandlers } from './backup.ts'
import { cephHandlers } from './ceph.ts'
import { clusterHandlers } from './cluster.ts'
import { clusterConfigHandlers } from './cluster-config.ts'
import { agentHandlers } from './guest/agent.ts'
import { bulkHandlers } from './guest/bulk.ts'
import { cloneHandlers } from './guest/clone.ts'
import { cloudInitHandlers } from './guest/cloud-init.ts'
import { qemuConfigHandlers } from './guest/config-qemu.ts'
import { consoleHandlers } from './guest/console.ts'
import { createHandlers } from './guest/create.ts'
import { guestReadHandlers } from './guest/guest-reads.ts'
import { lxcHandlers } from './guest/lxc.ts'
import { migrateHandlers } from './guest/migrate.ts'
import { moveDiskHandlers } from './guest/move-disk.ts'
import { qemuPowerHandlers } from './guest/power-qemu.ts'
import { snapshotHandlers } from './guest/snapshots.ts'
import { haResourceHandlers } from './ha-resources.ts'
import { haRuleHandlers } from './ha-rules.ts'
import { haStatusHandlers } from './ha-status.ts'
import { journalHandlers } from './journal.ts'
import { mappingHandlers } from './mappings.ts'
import { nodeAdminHandlers } from './node-admin.ts'
import { nodeSystemHandlers } from './node-system.ts'
import { nodeDetailHandlers } from './node-details.ts'
import { nodeNetworkHandlers } from './node-network.ts'
import { nodeReportHandlers } from './node-report.ts'
import { nodeStatusHandlers } from './node-status.ts'
import { notificationHandlers } from './notifications.ts'
import { openIdHandlers } from './openid.ts'
import { poolHandlers } from './pools.ts'
import { replicationHandlers } from './replication.ts'
import { resourceHandlers } from './resources.ts'
import { rrdHandlers } from './rrd.ts'
import { sdnHandlers } from './sdn.ts'
import { storageHandlers } from './storage.ts'
import { storageConfigHandlers } from './storage/config.ts'
import { fileRestoreHandlers } from './storage/file-restore.ts'
import { replicationConfigHandlers } from './storage/replication-config.ts'
import { scanHandlers } from './storage/scan.ts'
import { storageFileHandlers } from './storage-files.ts'
import { taskHandlers } from './tasks.ts'
import { templateListHandlers } from './template-list.ts'
import { ticketHandlers } from './ticket.ts'

/** All simulated calls. Other calls of the table are answered as if PVE did not know them. */
export const handlers: Handlers = {
  ...accessHandlers,
  ...groupHandlers,
  ...agentHandlers,
  ...aptHandlers,
  ...backupFileHandlers,
  ...backupHandlers,
  ...bulkHandlers,
  ...cephHandlers,
  ...cloneHandlers,
  ...cloudInitHandlers,
  ...clusterConfigHandlers,
  ...clusterHandlers,
  ...consoleHandlers,
  ...createHandlers,
  ...diskReadHandlers,
  ...diskWriteHandlers,
  ...firewallHandlers,
  ...guestReadHandlers,
  ...haResourceHandlers,
  ...haRuleHandlers,
  ...haStatusHandlers,
  ...journalHandlers,
  ...lxcHandlers,
  ...mappingHandlers,
  ...moveDiskHandlers,
  ...templateListHandlers,
  ...migrateHandlers,
  ...nodeAdminHandlers,
  ...nodeNetworkHandlers,
  ...nodeDetailHandlers,
  ...nodeSystemHandlers,
  ...nodeReportHandlers,
  ...nodeStatusHandlers,
  ...notificationHandlers,
  ...openIdHandlers,
  ...poolHandlers,
  ...qemuConfigHandlers,
  ...qemuPowerHandlers,
  ...replicationHandlers,
  ...resourceHandlers,
  ...rrdHandlers,
  ...sdnHandlers,
  ...snapshotHandlers,
  ...storageHandlers,
  ...storageConfigHandlers,
  ...fileRestoreHandlers,
  ...replicationConfigHandlers,
  ...scanHandlers,
  ...storageFileHandlers,
  ...taskHandlers,
  ...ticketHandlers,
}
