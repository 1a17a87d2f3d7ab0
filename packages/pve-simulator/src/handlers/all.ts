import type { Handlers } from '../protocol/context.ts'
import { accessHandlers } from './access.ts'
import { agentHandlers } from './agent.ts'
import { aptHandlers } from './apt.ts'
import { backupHandlers } from './backup.ts'
import { bulkHandlers } from './bulk.ts'
import { cephHandlers } from './ceph.ts'
import { cloneHandlers } from './clone.ts'
import { cloudInitHandlers } from './cloud-init.ts'
import { clusterConfigHandlers } from './cluster-config.ts'
import { clusterHandlers } from './cluster.ts'
import { qemuConfigHandlers } from './config-qemu.ts'
import { consoleHandlers } from './console.ts'
import { createHandlers } from './create.ts'
import { guestReadHandlers } from './guest-reads.ts'
import { haResourceHandlers } from './ha-resources.ts'
import { haStatusHandlers } from './ha-status.ts'
import { journalHandlers } from './journal.ts'
import { lxcHandlers } from './lxc.ts'
import { moveDiskHandlers } from './move-disk.ts'
import { templateListHandlers } from './template-list.ts'
import { migrateHandlers } from './migrate.ts'
import { nodeAdminHandlers } from './node-admin.ts'
import { nodeNetworkHandlers } from './node-network.ts'
import { nodeDetailHandlers } from './node-details.ts'
import { nodeStatusHandlers } from './node-status.ts'
import { notificationHandlers } from './notifications.ts'
import { openIdHandlers } from './openid.ts'
import { poolHandlers } from './pools.ts'
import { qemuPowerHandlers } from './power-qemu.ts'
import { replicationHandlers } from './replication.ts'
import { resourceHandlers } from './resources.ts'
import { rrdHandlers } from './rrd.ts'
import { sdnHandlers } from './sdn.ts'
import { snapshotHandlers } from './snapshots.ts'
import { storageFileHandlers } from './storage-files.ts'
import { storageHandlers } from './storage.ts'
import { taskHandlers } from './tasks.ts'
import { ticketHandlers } from './ticket.ts'

/** All simulated calls. Other calls of the table are answered as if PVE did not know them. */
export const handlers: Handlers = {
  ...accessHandlers,
  ...agentHandlers,
  ...aptHandlers,
  ...backupHandlers,
  ...bulkHandlers,
  ...cephHandlers,
  ...cloneHandlers,
  ...cloudInitHandlers,
  ...clusterConfigHandlers,
  ...clusterHandlers,
  ...consoleHandlers,
  ...createHandlers,
  ...guestReadHandlers,
  ...haResourceHandlers,
  ...haStatusHandlers,
  ...journalHandlers,
  ...lxcHandlers,
  ...moveDiskHandlers,
  ...templateListHandlers,
  ...migrateHandlers,
  ...nodeAdminHandlers,
  ...nodeNetworkHandlers,
  ...nodeDetailHandlers,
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
  ...storageFileHandlers,
  ...taskHandlers,
  ...ticketHandlers,
}
